package org.candour.web.cases.steps;

import static org.candour.web.TestPageRenderer.formData;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.DecisionCommand;
import org.candour.domain.journal.DecisionEvent;
import org.candour.web.PathwayCaseFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.FlowErrors;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The form that escalates a disagreement")
class EscalationFormTest {
  private static final StepForm.Target PLACE =
      new StepForm.Target("review-1", "decide", "escalate-disagreement");

  private final PathwayCaseFixture disagreed =
      new PathwayCaseFixture()
          .does(
              "manager",
              new DecisionEvent.DisagreementRaised(
                  "review-1", "decide", Map.of(), Optional.empty()));

  private StepForm form(FormData formData) {
    return StepForm.of(disagreed.view("director"), PLACE, formData).orElseThrow();
  }

  @Test
  void says_who_it_goes_to_and_asks_only_why() {
    String html =
        TestPageRenderer.html(form(FormData.empty()).flow(NoticePanel::none, List::of).show());

    assertTrue(html.contains("Escalate to Chief Executive"), html);
    assertTrue(html.contains("name=\"reason\""), html);
    assertFalse(html.contains("name=\"option\""), html);
  }

  @Test
  void requires_a_reason() {
    assertEquals(
        List.of("Enter why it is being escalated"),
        FlowErrors.of(
                form(formData("reason", "")).flow(NoticePanel::none, List::of),
                formData("reason", ""))
            .stream()
            .map(w -> w.reason().message())
            .toList());
  }

  @Test
  void names_the_next_level() {
    assertEquals(
        new DecisionCommand.EscalateDisagreement("review-1", "decide", 2, "No way was found."),
        form(formData("reason", "No way was found.")).command());
  }

  @Test
  void is_unavailable_at_the_last_level() {
    disagreed.does(
        "director",
        new DecisionEvent.DisagreementEscalated(
            "review-1", "decide", 2, Map.of(), Optional.empty()));

    assertTrue(StepForm.of(disagreed.view("chief"), PLACE, FormData.empty()).isEmpty());
  }
}
