package org.candour.web.records.audittrail;

import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.lists.ListRows;
import org.candour.application.records.audittrail.RefusedCommandView;
import org.candour.domain.rule.Rule;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The refusal log page")
class RefusalsPageTest {
  private static final CasePageFixture SCENES = CasePageFixture.any();
  private static final Rule RULE = SCENES.framework.rules().values().iterator().next();

  private static String page(RefusedCommandView... all) {
    ListRows.Page<RefusedCommandView> page = new ListRows.Page<>(List.of(all), 1, 25, 30);
    return rendered("audittrail/refusals.vm", RefusalsPage.of(page, SCENES.caller()));
  }

  private static RefusedCommandView refused(
      Optional<String> reference, boolean stale, RefusedCommandView.ViolatedRule... rules) {
    return new RefusedCommandView(
        CasePageFixture.NOW,
        "Ann <b> Hughes",
        "Decide",
        "Record a decision",
        reference,
        Optional.empty(),
        List.of(rules),
        stale);
  }

  @Test
  void leads_to_the_case_and_to_each_rule_in_the_policy() {
    String id = RULE.id().value();
    String html =
        page(
            refused(
                Optional.of("T-1"),
                false,
                new RefusedCommandView.ViolatedRule(id, Optional.of(RULE), true)));
    assertTrue(html.contains("Ann &lt;b&gt; Hughes"), html);
    assertTrue(html.contains("/cases/T-1\">Case T-1</a>"), html);
    assertTrue(html.contains("/policy#rule-" + id), html);
    assertTrue(html.contains("/refusals?page=2"), html);
  }

  @Test
  void says_what_a_rule_said_that_the_policy_no_longer_has() {
    String id = RULE.id().value();
    String html =
        page(
            refused(
                Optional.empty(),
                false,
                new RefusedCommandView.ViolatedRule(id, Optional.of(RULE), false)));
    assertTrue(html.contains("Rule " + id + " of an earlier policy."), html);
    assertFalse(html.contains("#rule-" + id), html);
    assertFalse(html.contains("/cases/"), html);
  }

  @Test
  void says_why_where_no_rule_refused() {
    assertTrue(page(refused(Optional.empty(), true)).contains("changed while they were working"));
    assertTrue(page(refused(Optional.empty(), false)).contains("No policy rule applied"));
  }
}
