package org.candour.deploy.launch;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** Waits for work that another thread or process does, for long enough on a busy machine. */
public final class Polling {
  private Polling() {}

  public static void until(String description, Callable<Boolean> condition) {
    until(description, condition, Boolean::booleanValue);
  }

  /** Reads a value until it is as expected, and returns it. */
  public static <T> T until(String description, Callable<T> read, Predicate<? super T> expected) {
    return Awaitility.await(description)
        .atMost(Duration.ofMinutes(10))
        .pollDelay(Duration.ZERO)
        .pollInterval(Polling::pause)
        .pollInSameThread() // a browser page belongs to one thread
        .dontCatchUncaughtExceptions()
        .until(read, expected);
  }

  /** Waits until the next whole second has begun, and returns it. */
  public static Instant nextSecond() {
    Instant next = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    until("the next second", () -> Instant.now().isAfter(next));
    return next;
  }

  /** Grows to a second, because a poll takes processor time from the work that it waits for. */
  private static Duration pause(int polls, Duration previous) {
    return Duration.ofMillis(Math.min(100L * polls, 1_000));
  }
}
