package org.candour.deploy.crawl;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for work that the service does in the background. */
final class Polling {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration INTERVAL = Duration.ofMillis(400);

  private Polling() {}

  static void until(String description, BooleanSupplier condition) {
    Instant deadline = Instant.now().plus(TIMEOUT);
    while (!condition.getAsBoolean()) {
      if (Instant.now().isAfter(deadline)) {
        throw new IllegalStateException("Timed out waiting until " + description);
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
  }
}
