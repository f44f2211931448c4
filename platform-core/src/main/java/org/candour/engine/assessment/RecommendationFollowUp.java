package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.Journal;

/** Finds the adopted recommendations that no step of their review is left to follow up. */
public final class RecommendationFollowUp {
  private RecommendationFollowUp() {}

  /**
   * Returns the day since which a review has owed an action or a reason. It is empty while a step
   * that makes actions is ahead, because that step asks for them.
   */
  public static Optional<LocalDate> owedSince(
      String review, List<StepStatus> steps, CaseJournalIndex index) {
    if (steps.stream()
        .anyMatch(step -> !step.isDone() && step.step().items().fills(StepItems.Makes.ACTIONS))) {
      return Optional.empty();
    }
    return index.plan().unanswered().stream()
        .filter(
            made ->
                made.review().equals(review)
                    && (made.fromReport() || wasProposed(made, index.journal())))
        .flatMap(made -> index.journal().find(made.sequence()).stream())
        .map(known -> LondonTime.dayOf(known.entry().metadata().recorded()))
        .findFirst();
  }

  private static boolean wasProposed(ActionPlan.Recommendation made, Journal journal) {
    return journal
        .active(ProposalEvent.ProposalAdopted.class)
        .anyMatch(adopted -> adopted.adoptedAs().equals(made.recommendation()));
  }
}
