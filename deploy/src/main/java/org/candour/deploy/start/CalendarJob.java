package org.candour.deploy.start;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.casework.closure.ReckonedAgain;
import org.candour.casework.meetings.ComingRound;
import org.candour.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

/**
 * Background job that recalculates the deadlines of open cases within seconds of a change to their
 * partnership's calendar. Runs on one node at a time and resumes unfinished work after a restart.
 */
@ApplicationScoped
public class CalendarJob {
  private static final Logger LOG = Logger.getLogger(CalendarJob.class.getName());
  private static final long SECONDS = 5;
  private static final Duration LEASE = Duration.ofSeconds(30);

  private final String node = UUID.randomUUID().toString();
  private final ReckonedAgain again;
  private final ComingRound round;

  @Resource @Nullable ManagedScheduledExecutorService executor;
  private @Nullable ScheduledFuture<?> rounds;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected CalendarJob() {
    this.again = null;
    this.round = null;
  }

  @Inject
  public CalendarJob(ReckonedAgain again, ComingRound round) {
    this.again = again;
    this.round = round;
  }

  void atStart(@Observes @Initialized(ApplicationScoped.class) Object application) {
    rounds =
        Optional.ofNullable(executor)
            .orElseThrow()
            .scheduleWithFixedDelay(this::once, SECONDS, SECONDS, TimeUnit.SECONDS);
  }

  @PreDestroy
  void stop() {
    Optional.ofNullable(rounds).ifPresent(r -> r.cancel(false));
  }

  /** Catches exceptions, because a scheduled task that throws is never run again. */
  private void once() {
    try {
      again.turn(node, LEASE).forEach(this::partnership);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "dates could not be reckoned again; it is tried again soon", e);
    }
  }

  /** Catches exceptions so that one partnership's failure does not block the others. */
  private void partnership(PartnershipId p) {
    try {
      List<String> cases = again.next(p, "");
      if (!cases.isEmpty()) {
        round.derive(p);
      }
      while (!cases.isEmpty() && again.isHeld(node, LEASE)) {
        cases.forEach(id -> reckon(p, id));
        cases = again.next(p, cases.get(cases.size() - 1));
      }
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "dates could not be reckoned again for " + p);
    }
  }

  /**
   * Catches exceptions so that one case does not block the others. A failed case is retried in the
   * next run.
   */
  private void reckon(PartnershipId p, String id) {
    try {
      again.reckon(p, id);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "a case could not be reckoned again for " + p);
    }
  }
}
