package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * A review as it stood when it moved to another version of the policy, or an outside body sent its
 * decision back.
 *
 * @param retired the steps that were then completed or late, and that no longer count as such
 * @param sentBack whether a decision was sent back, rather than the review moved
 */
public record FormerVersion(
    ReviewStatus review, List<StepStatus> retired, LocalDate moved, boolean sentBack) {
  public FormerVersion {
    retired = List.copyOf(retired);
  }

  /** Returns the day on which a move gave the review a step, if it did not always have it. */
  Optional<LocalDate> dayAdded(String step) {
    return review.type().step(step).isEmpty()
        ? Optional.of(moved)
        : review.former().flatMap(earlier -> earlier.dayAdded(step));
  }
}
