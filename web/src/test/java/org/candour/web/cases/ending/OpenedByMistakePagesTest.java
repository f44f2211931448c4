package org.candour.web.cases.ending;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.refused;
import static org.candour.web.TestPageRenderer.submitted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.AgenciesToTell;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ReviewCommand;
import org.candour.domain.rule.Reason;
import org.candour.web.CasePageFixture;
import org.candour.web.cases.steps.OutstandingReturnsWarning;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages that close a case as opened by mistake")
class OpenedByMistakePagesTest {

  @Test
  void ask_how_it_came_about_and_show_it_to_check() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    FormFlow flow = flow(scenes.view());
    String unchosen = submitted(flow, formData("reason", "Sent twice"));
    assertTrue(unchosen.contains("href=\"#cause\">Select why you are closing"), unchosen);
    String html = submitted(flow, formData("cause", "mistake"));
    assertTrue(html.contains("href=\"#reason\">Enter why the case was opened"), html);
    FormData data = formData("cause", "mistake", "instead", "T-2", "reason", "Sent <twice>");
    String check = submitted(flow, data);
    assertTrue(check.contains("Sent &lt;twice&gt;"), check);
    assertEquals(
        new ReviewCommand.VoidCase(Optional.of("T-2"), "Sent <twice>"),
        SetAsideController.command(data));
  }

  @Test
  void show_a_field_error_if_the_other_case_does_not_exist() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    Reason none =
        Reason.integrity("instead", "You do not have access to a case with that reference.");
    FormData data = formData("cause", "mistake", "instead", "T-2", "reason", "Sent twice");
    String html = refused(flow(scenes.view()), data.with("stage", "send").with("seen", "1"), none);
    assertTrue(html.contains("href=\"#instead\">You do not have access to a case"), html);
    assertFalse(html.contains("name=\"why\""), html);
  }

  @Test
  void ask_instead_for_the_area_and_date_if_it_was_passed_on() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    FormFlow flow = flow(scenes.view());
    FormData data = formData("cause", "passed-on");

    String html = submitted(flow, data);
    assertTrue(html.contains("Enter the name of the other area"), html);
    assertTrue(html.contains("name=\"instead\""), html);
    assertFalse(html.contains("Enter why"), html);
    String check =
        submitted(
            flow,
            data.with("area", "Eastshire")
                .with("agreed-day", "3")
                .with("agreed-month", "3")
                .with("agreed-year", "2026"));
    assertTrue(check.contains("3 March 2026"), check);
    assertFalse(check.contains("mistake"), check);
  }

  @Test
  void name_the_agencies_to_tell_if_it_was_passed_on() {
    CaseView view =
        CasePageFixture.advancedView(
            each -> !OutstandingReturnsWarning.of(each, "review-1").isEmpty());
    FormData data =
        formData("cause", "passed-on", "area", "Eastshire")
            .with("agreed", LocalDate.of(2026, 3, 3));

    assertThat(submitted(flow(view), data))
        .containsSubsequence(
            "Agencies you need to tell", OutstandingReturnsWarning.of(view, "review-1").get(0));
  }

  @Test
  void say_who_will_be_emailed_and_who_must_be_told() {
    FormData data = formData("cause", "mistake", "reason", "Sent twice");
    assertThat(submitted(flow(CasePageFixture.rapidReview().view()), data))
        .containsSubsequence(
            "We will email these", "Mill School", "Tell these agencies yourself", "Weir Surgery");
  }

  private static FormFlow flow(CaseView view) {
    return SetAsideController.flow(
        view, () -> new AgenciesToTell(List.of("Mill School"), List.of("Weir Surgery")));
  }
}
