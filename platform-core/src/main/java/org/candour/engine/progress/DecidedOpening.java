package org.candour.engine.progress;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.StatutoryReview;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.summary.ReviewConcepts;

/**
 * A duty, now owed, to open a review that is already decided.
 *
 * @param review the review that made the decision
 * @param outcome the id of the outcome that the next review starts with
 */
public record DecidedOpening(ReviewStatus review, StepStatus duty, String outcome) {

  /** Finds the duty that opening this type of review would complete. */
  public static Optional<DecidedOpening> owed(Assessment assessment, ReviewType next) {
    for (ReviewStatus review : assessment.reviews()) {
      for (StepStatus duty : review.steps()) {
        Optional<String> outcome = duty.step().decidedAs();
        if (duty.state() == StepStatus.State.OPEN
            && duty.step().opens().equals(Optional.of(next.id()))
            && outcome.flatMap(id -> decision(next, id)).isPresent()) {
          return Optional.of(new DecidedOpening(review, duty, outcome.orElseThrow()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the main decision that this outcome settles. Going back settles nothing. */
  public static Optional<Step.Decision> decision(ReviewType type, String outcome) {
    return ReviewOutcome.mainDecisions(type).stream()
        .filter(decision -> decision.option(outcome).isPresent() && !decision.goesBack(outcome))
        .findFirst();
  }

  /**
   * Whether deciding in one type for another would leave a child's case without the review that is
   * always held first. One that does not say what it leads to may be a child's.
   */
  public static boolean skipsCompulsoryReview(ReviewType from, ReviewType next) {
    List<StatutoryReview> leadsTo =
        ReviewOutcome.mainDecisions(next).stream()
            .flatMap(decision -> decision.options().stream())
            .flatMap(option -> option.statutoryReview().stream())
            .toList();
    boolean forChild = leadsTo.contains(StatutoryReview.CHILD);
    return next.concept().equals(ReviewConcepts.ALWAYS_HELD)
        ? forChild || leadsTo.isEmpty()
        : forChild && !from.concept().equals(ReviewConcepts.ALWAYS_HELD);
  }
}
