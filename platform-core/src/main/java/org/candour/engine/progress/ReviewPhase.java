package org.candour.engine.progress;

import java.time.LocalDate;
import java.util.List;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/** A phase that a review has reached, from the day on which its step opened. */
public record ReviewPhase(String name, LocalDate from) {
  /** Returns the phases that a review has reached, in the order of its steps. */
  public static List<ReviewPhase> reachedBy(ReviewStatus review) {
    return review.steps().stream()
        .filter(
            status ->
                status.state() != StepStatus.State.WAITS
                    && status.state() != StepStatus.State.NOT_ASKED)
        .map(StepStatus::step)
        .flatMap(
            step ->
                step
                    .labels()
                    .phase()
                    .map(
                        name ->
                            new ReviewPhase(name, review.waitingSince(step, step.owner().code())))
                    .stream())
        .toList();
  }
}
