package org.candour.web.cases.steps;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;

/** Lists the agencies with outstanding returns, as a warning before a decision. */
public final class OutstandingReturnsWarning {
  private static final Set<Act> DECISION_ACTS = Set.of(Act.DECIDE, Act.SETTLE_DISAGREEMENT);

  private OutstandingReturnsWarning() {}

  static List<String> of(CaseView view, String review, Act act) {
    return DECISION_ACTS.contains(act) ? of(view, review) : List.of();
  }

  /** Returns the name of each such agency in any review of the case. */
  public static List<String> of(CaseView view) {
    return view.assessment().reviews().stream()
        .flatMap(review -> of(view, review.review()).stream())
        .distinct()
        .toList();
  }

  /** Returns the name of each such agency. */
  public static List<String> of(CaseView view, String review) {
    return view.assessment().review(review).stream()
        .flatMap(
            status ->
                status.steps().stream().filter(step -> status.type().asksForReturn(step.step())))
        .filter(step -> step.state() == StepStatus.State.OPEN)
        .flatMap(OutstandingReturnsWarning::open)
        .distinct()
        .toList();
  }

  private static Stream<String> open(StepStatus step) {
    return step.due().stream()
        .filter(due -> due.isOpen() && due.responsibleParty().startsWith("agency:"))
        .map(StepDeadline::responsiblePartyName);
  }
}
