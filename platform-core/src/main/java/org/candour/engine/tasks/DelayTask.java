package org.candour.engine.tasks;

import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.Delay;
import org.candour.engine.assessment.ReviewStatus;

/** Derives the task of reviewing a delay. It stays until the delay is reviewed or ended. */
final class DelayTask {
  private static final int DAYS_OF_NOTICE = 7;

  private DelayTask() {}

  static Optional<Task> of(ReviewStatus review) {
    return review
        .delay()
        .filter(delay -> review.canBeDelayed())
        .map(
            delay ->
                delay
                    .reviewBy()
                    .map(day -> task(review, delay, day))
                    .orElseGet(() -> undated(review, delay)));
  }

  /** A delay that began with a policy's own question has no review date yet. */
  private static Task undated(ReviewStatus review, Delay delay) {
    return new Task(
        review.review(),
        "date the delay",
        Task.Kind.REVIEW_DELAY,
        TaskOwner.BUSINESS_UNIT,
        "Set a date to review the delay",
        new Task.Timing(delay.since(), Optional.empty(), Optional.empty()),
        Task.Rank.FIRST);
  }

  private static Task task(ReviewStatus review, Delay delay, LocalDate due) {
    LocalDate from = Collections.max(List.of(delay.since(), due.minusDays(DAYS_OF_NOTICE)));
    return new Task(
        review.review(),
        "review the delay",
        Task.Kind.REVIEW_DELAY,
        TaskOwner.BUSINESS_UNIT,
        "Review the delay",
        new Task.Timing(
            from,
            Optional.of(new OnDate(from).start()),
            Optional.of(new Task.Due(LondonTime.endOf(due), false, ""))),
        Task.Rank.FIRST);
  }
}
