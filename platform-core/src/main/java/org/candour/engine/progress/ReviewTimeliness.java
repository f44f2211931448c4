package org.candour.engine.progress;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.engine.assessment.ReviewStatus;

/**
 * Whether a review met its first time limit.
 *
 * @param concluded the day on which the last step under that limit was completed
 */
public record ReviewTimeliness(LocalDate concluded, boolean onTime) {

  /** Empty until the limit is met. It is stored only for a node from before 1.0.0 to read. */
  public static Optional<ReviewTimeliness> of(ReviewStatus review) {
    return FirstLimit.of(review)
        .flatMap(
            limit ->
                limit
                    .met()
                    .map(met -> new ReviewTimeliness(met.day(), limit.onTime().orElseThrow())));
  }
}
