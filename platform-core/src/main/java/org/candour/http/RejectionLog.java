package org.candour.http;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import org.candour.application.common.cdi.SingletonBean;

/**
 * Logs requests rejected by the request filters. To stop a flood of requests from flooding the log,
 * it writes at most one line a minute for each kind, with a count. It logs neither the sender nor
 * the content.
 */
@SingletonBean
public class RejectionLog {
  private static final Logger LOG = Logger.getLogger(RejectionLog.class.getName());
  private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);

  private final InstantSource clock;
  private final Map<Rejection, Counter> counters = new EnumMap<>(Rejection.class);

  private static final class Counter {
    private Instant lastLogged = Instant.MIN;
    private long unlogged;
  }

  @Inject
  public RejectionLog(InstantSource clock) {
    this.clock = clock;
  }

  /** Records a rejection. */
  public void recordRejection(Rejection rejection) {
    line(rejection).ifPresent(LOG::warning);
  }

  /** Returns the line to log, or empty if one of this kind was logged less than a minute ago. */
  synchronized Optional<String> line(Rejection rejection) {
    Counter counter = counters.computeIfAbsent(rejection, sort -> new Counter());
    Instant now = clock.instant();
    counter.unlogged++;
    if (now.isBefore(next(counter.lastLogged))) {
      return Optional.empty();
    }
    long times = counter.unlogged;
    counter.unlogged = 0;
    counter.lastLogged = now;
    return Optional.of(
        rejection.displayText()
            + (times == 1 ? "." : ": " + times + " times since this was last logged."));
  }

  private static Instant next(Instant lastLogged) {
    return lastLogged.equals(Instant.MIN) ? lastLogged : lastLogged.plus(MIN_INTERVAL);
  }
}
