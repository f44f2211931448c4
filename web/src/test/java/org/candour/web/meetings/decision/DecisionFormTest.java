package org.candour.web.meetings.decision;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.candour.application.meetings.MeetingView;
import org.candour.domain.pathway.Step;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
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
      DecisionForm form =
          DecisionForm.of(meeting, meeting.status().items().get(0), scenes.view()).orElseThrow();
      assertTrue(TestPageRenderer.html(form.choiceFlow().show()).contains("What is the decision?"));
      for (var option : step.options()) {
        FormData data = TestPageRenderer.formData("option", option.id());
        String asked =
            TestPageRenderer.submitted(form.decisionFlow(), data.with("stage", "change"));
        assertTrue(asked.contains(option.label().replace("'", "&#39;")), asked);
        String check = TestPageRenderer.html(FormFlow.of(shown -> form.checkPage(data)).show(data));
        assertTrue(check.contains("name=\"option\" value=\"" + option.id()), check);
        assertFalse(check.contains("name=\"stage\" value=\"check\""), check);
      }
      assertTrue(
          TestPageRenderer.html(form.disagreementFlow().show())
              .contains("What do members disagree about"));
    }
  }
}
