package org.candour.web.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.TEMPLATES;

import java.util.List;
import java.util.Map;
import org.candour.application.common.request.PrimaryRole;
import org.candour.web.CasePageFixture;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The rule behind an error")
class RuleReferencesTest {
  private static String refusal(PrimaryRole role) {
    CasePageFixture scene = CasePageFixture.any();
    ReasonView reason =
        new ReasonView("Too soon.", "Wait.", "NA-C-24", "Working Together", "Days are whole.");
    return TEMPLATES.render(
        "test/reasons.vm",
        Map.of(
            "page", Page.of(scene.caller(role), MenuSection.CASES, ""),
            "reasons", List.of(reason),
            "summary", ErrorSummary.of(List.of(new FieldError("day", reason, false, "")))));
  }

  @Test
  void is_folded_away_with_its_source_first() {
    String html = refusal(PrimaryRole.MEMBER);
    assertThat(html).contains("Working Together (rule NA-C-24)", "Days are whole.");
    assertThat(html.replaceAll("(?s)<details.*?</details>", ""))
        .contains("Too soon.", "Wait.")
        .doesNotContain("NA-C-24", "Assumed");
  }

  @Test
  void is_never_shown_to_an_agency_contact() {
    assertThat(refusal(PrimaryRole.AGENCY_CONTACT))
        .contains("Too soon.")
        .doesNotContain("NA-C-24", "Assumed", "<details");
  }
}
