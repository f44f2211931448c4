package org.candour.engine.progress;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.engine.assessment.ReviewStatus;

/**
 * A clock that has started, kept so that an earlier day can be judged after it has stopped.
 *
 * @param stopped empty while it is running
 */
public record ClockSpan(LocalDate due, Optional<LocalDate> stopped) {

  /** Returns a review's clocks in order, apart from the referral's, which count working days. */
  public static List<ClockSpan> of(ReviewStatus review) {
    return ClockSelector.spans(review);
  }

  public ClockSpan asAt(LocalDate day) {
    return new ClockSpan(due, stopped.filter(when -> !when.isAfter(day)));
  }
}
