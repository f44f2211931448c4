package org.candour.web.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.TEMPLATES;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.request.PrimaryRole;
import org.candour.domain.rule.Reason;
import org.candour.web.CasePageFixture;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The rule behind an error")
class RuleReferencesTest {
  private static String refusal(PrimaryRole role) {
    return refusal(
        role,
        new ReasonView("Too soon.", "Wait.", "NA-C-24", "Working Together", "Days are whole."));
  }

  private static String refusal(PrimaryRole role, ReasonView reason) {
    CasePageFixture scene = CasePageFixture.any();
    return TEMPLATES.render(
        "test/reasons.vm",
        Map.of(
            "page", Page.of(scene.caller(role), MenuSection.CASES, ""),
            "reasons", List.of(reason),
            "summary", ErrorSummary.of(List.of(new FieldError("day", reason, false, "")))));
  }

  @Test
  void is_cited_openly_only_in_a_refusal_and_its_assumption_is_folded_away() {
    String html = refusal(PrimaryRole.MEMBER);
    assertThat(html).contains("Working Together (rule NA-C-24)", "Days are whole.");
    assertThat(html.replaceAll("(?s)<details.*?</details>", ""))
        .contains("Too soon.", "Wait.")
        .containsOnlyOnce("Working Together (rule NA-C-24)")
        .doesNotContain("Assumed");
  }

  @Test
  void gives_way_to_a_link_that_keeps_the_form_if_refused_words_can_be_allowed() {
    Reason reason =
        new Reason(
            Reason.Kind.INPUT,
            "No.",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of("AL-1"));

    assertThat(refusal(PrimaryRole.MEMBER, ReasonView.of(reason)))
        .contains("/cases/AL-1/access#protections\" target=\"_blank\"", "Allow these words");
    assertThat(refusal(PrimaryRole.MEMBER)).doesNotContain("Allow these words");
  }

  @Test
  void is_never_shown_to_an_agency_contact() {
    assertThat(refusal(PrimaryRole.AGENCY_CONTACT))
        .contains("Too soon.")
        .doesNotContain("NA-C-24", "Assumed", "<details");
  }
}
