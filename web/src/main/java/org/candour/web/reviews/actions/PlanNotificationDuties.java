package org.candour.web.reviews.actions;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.Provenance;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.ActionDissemination;
import org.candour.web.common.ReasonView;

/**
 * Lists whom the policy requires to be notified of an action plan. These are the notification
 * duties that directly follow the steps from which the recommendations and actions came.
 */
final class PlanNotificationDuties {
  private PlanNotificationDuties() {}

  /**
   * A duty to pass the plan on.
   *
   * @param state when it was done, or that it is outstanding
   */
  public record Duty(String name, String recipients, String owner, String state, ReasonView rule) {}

  static List<Duty> of(CaseView view) {
    return view.assessment().reviews().stream()
        .flatMap(review -> new ActionDissemination(review, view.assessment().plan()).all().stream())
        .map(PlanNotificationDuties::of)
        .toList();
  }

  private static Duty of(StepStatus step) {
    Step.Obligation duty = (Step.Obligation) step.step();
    return new Duty(
        duty.name(),
        Sentence.and(duty.recipientNames()),
        duty.owner().name(),
        step.undated()
            ? Provenance.LABEL
            : step.met().map(when -> "Completed on " + when.displayText()).orElse("Not started"),
        ReasonView.of(duty.rule()));
  }
}
