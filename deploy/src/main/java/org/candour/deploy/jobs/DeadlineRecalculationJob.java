package org.candour.deploy.jobs;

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
import org.candour.application.calendar.DeadlineRecalculator;
import org.candour.application.meetings.RecurringDutyProjector;
import org.candour.domain.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

/**
 * Background job that recalculates the deadlines of open cases within seconds of a change to their
 * partnership's calendar. Runs on one node at a time and resumes unfinished work after a restart.
 */
@ApplicationScoped
public class DeadlineRecalculationJob {
  private static final Logger LOG = Logger.getLogger(DeadlineRecalculationJob.class.getName());
  private static final long SECONDS = 5;
  private static final Duration LEASE = Duration.ofSeconds(30);

  private final String node = UUID.randomUUID().toString();
  private final DeadlineRecalculator recalculator;
  private final RecurringDutyProjector recurringDuties;

  @Resource @Nullable ManagedScheduledExecutorService executor;
  private @Nullable ScheduledFuture<?> rounds;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected DeadlineRecalculationJob() {
    this.recalculator = null;
    this.recurringDuties = null;
  }

  @Inject
  public DeadlineRecalculationJob(
      DeadlineRecalculator recalculator, RecurringDutyProjector recurringDuties) {
    this.recalculator = recalculator;
    this.recurringDuties = recurringDuties;
  }

  void atStart(@Observes @Initialized(ApplicationScoped.class) Object application) {
    rounds =
        Optional.ofNullable(executor)
            .orElseThrow()
            .scheduleWithFixedDelay(this::runOnce, SECONDS, SECONDS, TimeUnit.SECONDS);
  }

  @PreDestroy
  void stop() {
    Optional.ofNullable(rounds).ifPresent(r -> r.cancel(false));
  }

  /** Catches exceptions, because a scheduled task that throws is never run again. */
  private void runOnce() {
    try {
      recalculator.acquirePartnerships(node, LEASE).forEach(this::recalculatePartnership);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "dates could not be reckoned again; it is tried again soon", e);
    }
  }

  /** Catches exceptions so that one partnership's failure does not block the others. */
  private void recalculatePartnership(PartnershipId partnership) {
    try {
      List<String> cases = recalculator.next(partnership, "");
      if (!cases.isEmpty()) {
        recurringDuties.rebuild(partnership);
      }
      while (!cases.isEmpty() && recalculator.renewLease(node, LEASE)) {
        cases.forEach(id -> recalculateCase(partnership, id));
        cases = recalculator.next(partnership, cases.get(cases.size() - 1));
      }
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "dates could not be reckoned again for " + partnership);
    }
  }

  /**
   * Catches exceptions so that one case does not block the others. A failed case is retried in the
   * next run.
   */
  private void recalculateCase(PartnershipId partnership, String id) {
    try {
      recalculator.recalculate(partnership, id);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "a case could not be reckoned again for " + partnership);
    }
  }
}
