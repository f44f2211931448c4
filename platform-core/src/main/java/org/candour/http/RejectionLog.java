package org.candour.http;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.security.SecurityLogEntry;
import org.candour.domain.tenancy.PersonId;

/**
 * Writes rejected requests to the security log. To stop a flood of requests from flooding the log,
 * it writes at most one line a minute for each kind and user, with a count. It logs neither the IP
 * address nor the content.
 */
@SingletonBean
public class RejectionLog {
  private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);
  private static final int MAX_COUNTERS = 10_000;

  private final InstantSource clock;
  private final Cache<Source, Counter> counters =
      Caffeine.newBuilder().maximumSize(MAX_COUNTERS).build();

  private record Source(Rejection rejection, Optional<PersonId> user) {}

  private static final class Counter {
    private Instant quietUntil = Instant.MIN;
    private long unlogged;

    /** Counts a rejection. Returns how many to log now, or 0 if it is too soon. */
    synchronized long count(Instant now) {
      unlogged++;
      if (now.isBefore(quietUntil)) {
        return 0;
      }
      long times = unlogged;
      unlogged = 0;
      quietUntil = now.plus(MIN_INTERVAL);
      return times;
    }
  }

  @Inject
  public RejectionLog(InstantSource clock) {
    this.clock = clock;
  }

  /** Records a rejection whose sender is not known. */
  public void recordRejection(Rejection rejection) {
    write(new Source(rejection, Optional.empty()), UnaryOperator.identity());
  }

  /**
   * Records the rejection of a signed-in user's request.
   *
   * @param details adds further fields to the line, if one is written
   */
  public void recordRejection(
      Rejection rejection, PersonId user, UnaryOperator<SecurityLogEntry> details) {
    write(new Source(rejection, Optional.of(user)), entry -> details.apply(entry.by(user)));
  }

  private void write(Source source, UnaryOperator<SecurityLogEntry> details) {
    long times = counters.get(source, unseen -> new Counter()).count(clock.instant());
    if (times == 0) {
      return;
    }
    Rejection rejection = source.rejection();
    details
        .apply(SecurityLogEntry.of(rejection.event()))
        .because(rejection)
        .with("count", Long.toString(times))
        .log(
            rejection.displayText()
                + (times == 1 ? "." : ": " + times + " times since this was last logged."),
            null);
  }
}
