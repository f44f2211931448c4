package org.candour.application.common.store;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Retries a transaction after a write conflict or a database outage, with jittered exponential
 * backoff, for no longer than a user will wait for a page.
 */
final class TransactionRetry {
  /** No attempt starts after this time. Each attempt has its own timeouts. */
  private static final Duration RETRY_WINDOW = Duration.ofSeconds(6);

  private static final long SHORTEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(4);
  private static final long LONGEST_PAUSE = TimeUnit.SECONDS.toNanos(1);

  private TransactionRetry() {}

  /**
   * Runs the work with retries.
   *
   * @param idempotent whether the work is idempotent; if so, it is also retried when the commit
   *     response was lost and the result is unknown
   */
  static <T> T of(Supplier<T> work, boolean idempotent) {
    long deadline = System.nanoTime() + RETRY_WINDOW.toNanos();
    for (long pause = SHORTEST_PAUSE; ; pause = Math.min(2 * pause, LONGEST_PAUSE)) {
      try {
        return work.get();
      } catch (WriteConflictException | DatabaseUnavailableException failed) {
        // Add jitter, or transactions that conflicted once would conflict again.
        long wait = pause / 2 + ThreadLocalRandom.current().nextLong(pause);
        if ((!idempotent
                && failed instanceof DatabaseUnavailableException unavailable
                && !unavailable.rolledBack())
            || System.nanoTime() + wait - deadline > 0
            || wait >= DatabaseBudget.remainingNanos()
            || Thread.currentThread().isInterrupted()) {
          throw failed;
        }
        long begun = System.nanoTime();
        LockSupport.parkNanos(wait);
        DatabaseBudget.waitedSince(begun);
      }
    }
  }
}
