package org.candour.engine.progress;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;

/**
 * Whether a review met its first time limit.
 *
 * @param concluded the day on which the last step under that limit was completed
 */
public record ReviewTimeliness(LocalDate concluded, boolean onTime) {

  /**
   * Measures the steps of the first clock or, if the framework names none, the decision. Empty
   * until they are completed, and if they have no binding deadline.
   */
  public static Optional<ReviewTimeliness> of(ReviewStatus review, ReviewProgress progress) {
    Optional<String> clock =
        review.type().steps().stream().flatMap(step -> step.labels().clock().stream()).findFirst();
    List<StepStatus> steps =
        clock.isPresent()
            ? review.steps().stream()
                .filter(status -> status.step().labels().clock().equals(clock))
                .toList()
            : progress.outcome().map(ReviewOutcome::decision).stream().toList();
    List<StepDeadline> met =
        steps.stream()
            .flatMap(status -> status.due().stream())
            .filter(due -> !due.target() && due.dueBefore().isPresent())
            .filter(
                due ->
                    due.state() == StepDeadline.State.MET
                        || due.state() == StepDeadline.State.MET_LATE)
            .toList();
    if (met.isEmpty() || !steps.stream().allMatch(StepStatus::isDone)) {
      return Optional.empty();
    }
    boolean onTime = met.stream().allMatch(due -> due.state() == StepDeadline.State.MET);
    return steps.stream()
        .flatMap(status -> status.met().stream())
        .map(EventTime::day)
        .max(Comparator.naturalOrder())
        .map(day -> new ReviewTimeliness(day, onTime));
  }
}
