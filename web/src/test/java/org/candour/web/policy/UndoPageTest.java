package org.candour.web.policy;

import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.policy.DraftView;
import org.candour.config.BundledFrameworks;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A change that was built on since")
class UndoPageTest {
  private static final PersonId ANN = new PersonId("ann");
  private static final PersonId BEN = new PersonId("ben");
  private static final Instant NOW = Instant.parse("2026-01-14T10:00:00Z");

  /** Returns the policy text with a different limit for each revision. */
  private static PolicyText text(int revision) {
    String first =
        new String(BundledFrameworks.text(BundledFrameworks.example()), StandardCharsets.UTF_8);
    assertTrue(first.contains("within: 30 days"));
    return new PolicyText(first.replace("within: 30 days", "within: 3" + revision + " days"), "");
  }

  private static RevisionRow saved(int revision, PersonId by) {
    return new RevisionRow(revision, by, NOW, RevisionRow.Kind.CHANGED, 0, List.of());
  }

  private static String html(UndoPage page) {
    return rendered("policy/undo.vm", page);
  }

  @Test
  void is_undone_together_with_the_later_changes_or_not_at_all() {
    PolicyTextService.Merged merged =
        new YamlPolicyTexts().merge(text(2).text(), text(4).text(), text(1).text());
    DraftView view =
        new DraftView(
            new DraftRow("01jgaaaaaa", "Changes", 1, DraftRow.State.OPEN, 4),
            new PolicyText(merged.text(), ""),
            List.of(saved(1, ANN), saved(2, ANN), saved(3, BEN), saved(4, ANN)),
            Map.of("ann", "Ann Carter", "ben", "Ben Ali"),
            1,
            Optional.empty(),
            List.of(),
            merged.conflicts());
    UndoPage page = UndoPage.conflict(view, 2, ANN, "/p/f/policy/draft", UndoPageTest::text);
    assertEquals(
        List.of(
            "Ben Ali changed the same section again on 14 January 2026 at 10am.",
            "You changed the same section again on 14 January 2026 at 10am."),
        page.sentences());
    assertEquals(1, page.changes().size(), page::toString);
    assertTrue(page.changes().get(0).newest().contains("34 days"), page::toString);
    assertTrue(page.changes().get(0).mine().contains("31 days"), page::toString);
    String html = html(page);
    assertTrue(html.contains("name=\"upTo\" value=\"4\""), html);
    assertTrue(html.contains("Keep the draft as it is"), html);
  }

  @Test
  void is_not_offered_again_where_nothing_is_left_of_it() {
    String html = html(UndoPage.refused("There is nothing to undo", List.of("It is gone."), "/d"));
    assertTrue(html.contains("It is gone."), html);
    assertFalse(html.contains("<button type=\"submit\" class=\"govuk-button\""), html);
  }
}
