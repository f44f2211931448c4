package org.candour.application.messaging.mail;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The retry schedule for outbox messages: after 1, 5 and 30 minutes, then hourly, for three days.
 */
final class RetrySchedule {
  /** Older messages are neither retried nor sent for the first time. */
  static final Duration MAX_AGE = Duration.ofDays(3);

  private static final List<Duration> INITIAL_DELAYS =
      List.of(Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ofMinutes(30));
  private static final Duration LATER_DELAY = Duration.ofHours(1);

  private RetrySchedule() {}

  /** Returns the time of the next attempt, or empty once the message has expired. */
  static Optional<Instant> next(OutboxRow row, Instant now) {
    Duration wait =
        row.attempts() <= INITIAL_DELAYS.size()
            ? INITIAL_DELAYS.get(Math.max(0, row.attempts() - 1))
            : LATER_DELAY;
    return Optional.of(now.plus(wait)).filter(then -> then.isBefore(row.queuedAt().plus(MAX_AGE)));
  }
}
