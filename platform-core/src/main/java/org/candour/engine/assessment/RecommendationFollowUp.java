package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.Journal;

/** Finds the recommendations that no step of their review is left to follow up. */
public final class RecommendationFollowUp {
  private RecommendationFollowUp() {}

  /**
   * Returns the day since which an adopted recommendation has kept a review open. It is empty while
   * a step that makes actions is ahead, because that step asks for them.
   */
  public static Optional<LocalDate> owedSince(
      String review, List<StepStatus> steps, CaseJournalIndex index) {
    return since(
        steps,
        index.plan().unanswered().stream()
            .filter(made -> made.review().equals(review))
            .filter(made -> made.fromReport() || wasProposed(made, index.journal())),
        index.journal());
  }

  /**
   * Returns the day since which any recommendation of a review has lacked an action or a reason.
   * One that was typed in or imported is owed too, although it does not keep the review open.
   */
  public static Optional<LocalDate> unansweredSince(
      ReviewStatus review, ActionPlan plan, Journal journal) {
    return since(
        review.steps(),
        plan.unanswered().stream().filter(made -> made.review().equals(review.review())),
        journal);
  }

  private static Optional<LocalDate> since(
      List<StepStatus> steps, Stream<ActionPlan.Recommendation> unanswered, Journal journal) {
    if (steps.stream()
        .anyMatch(step -> !step.isDone() && step.step().items().fills(StepItems.Makes.ACTIONS))) {
      return Optional.empty();
    }
    return unanswered
        .flatMap(made -> journal.find(made.firstMade()).stream())
        .map(known -> LondonTime.dayOf(known.entry().metadata().recorded()))
        .findFirst();
  }

  private static boolean wasProposed(ActionPlan.Recommendation made, Journal journal) {
    return journal
        .active(ProposalEvent.ProposalAdopted.class)
        .anyMatch(adopted -> adopted.adoptedAs().equals(made.recommendation()));
  }
}
