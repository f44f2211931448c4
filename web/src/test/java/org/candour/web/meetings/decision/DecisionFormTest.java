package org.candour.web.meetings.decision;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.pathway.Step;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.meetings.MeetingPage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The pages of a decision")
class DecisionFormTest {
  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void go_from_the_options_to_the_questions_to_the_check(CasePageFixture scenes) {
    for (Step.Decision step : scenes.advance().decidedByBodies()) {
      MeetingView meeting = scenes.meeting(step);
      assertTrue(
          render("choose.vm", scenes, meeting, "", List.of()).contains("What is the decision?"));
      for (var option : step.options()) {
        DecisionForm form = form(scenes, meeting, option.id());
        String asked = render("answer.vm", scenes, meeting, option.id(), form.errors());
        assertTrue(asked.contains(option.label().replace("'", "&#39;")), asked);
        String check = render("check.vm", scenes, meeting, option.id(), List.of());
        assertTrue(check.contains("name=\"option\" value=\"" + option.id()), check);
        assertFalse(check.contains("name=\"stage\" value=\"check\""), check);
      }
      assertTrue(
          render("disagree.vm", scenes, meeting, "", List.of())
              .contains("What do members disagree about"));
    }
  }

  private static DecisionForm form(CasePageFixture scenes, MeetingView meeting, String option) {
    MultivaluedMap<String, String> formFields = new MultivaluedHashMap<>();
    formFields.putSingle("option", option);
    return DecisionForm.of(
            meeting,
            meeting.status().items().get(0),
            scenes.view(),
            scenes.caller(),
            new FormData(formFields))
        .orElseThrow();
  }

  private static String render(
      String template,
      CasePageFixture scenes,
      MeetingView meeting,
      String option,
      List<FieldError> errors) {
    return TestPageRenderer.page(
        "meetings/decision/" + template,
        MeetingPage.subpage(scenes.caller(), meeting, "Decide").failing(!errors.isEmpty()),
        form(scenes, meeting, option).page(errors));
  }
}
