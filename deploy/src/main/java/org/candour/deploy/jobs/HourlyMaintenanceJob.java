package org.candour.deploy.jobs;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.Casework;
import org.candour.application.meetings.RecurringDutyProjector;
import org.candour.domain.tenancy.PartnershipId;
import org.eclipse.microprofile.config.Config;

/**
 * What is done every hour, on one node at a time: what comes round outside any one review is
 * derived anew, so that the work list knows what a day that ended has made due; the notes that
 * people kept for themselves go once they have left; outstanding erasures are completed; and what
 * went out long ago is forgotten.
 */
@ApplicationScoped
public class HourlyMaintenanceJob {
  private static final Logger LOG = Logger.getLogger(HourlyMaintenanceJob.class.getName());
  private static final Duration HOUR = Duration.ofHours(1);

  /** Slightly under an hour, so that the lease has expired by the next run. */
  private static final Duration LEASE = Duration.ofMinutes(55);

  private final String node = UUID.randomUUID().toString();
  private final RecurringDutyProjector recurringDuties;
  private final Casework casework;
  private final Duration sentRetention;

  @Resource(lookup = "java:comp/DefaultManagedScheduledExecutorService")
  @SuppressWarnings("NullAway")
  private ManagedScheduledExecutorService executor;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected HourlyMaintenanceJob() {
    this.recurringDuties = null;
    this.casework = null;
    this.sentRetention = null;
  }

  @Inject
  public HourlyMaintenanceJob(
      RecurringDutyProjector recurringDuties, Casework casework, Config config) {
    this.recurringDuties = recurringDuties;
    this.casework = casework;
    this.sentRetention = Duration.ofDays(config.getValue("candour.sent.kept", Long.class));
  }

  /** Runs once immediately, so that the first page served is up to date, and then every hour. */
  void start() {
    runOnce();
    var unused =
        executor.scheduleAtFixedRate(
            this::runOnce, HOUR.toMinutes(), HOUR.toMinutes(), TimeUnit.MINUTES);
  }

  /** Catches exceptions, because a scheduled task that throws is never run again. */
  private void runOnce() {
    try {
      recurringDuties.acquirePartnerships(node, LEASE).forEach(this::maintain);
    } catch (RuntimeException e) {
      LOG.log(
          Level.WARNING, "what comes round could not be derived; it is tried again in an hour", e);
    }
  }

  /** Catches exceptions so that one partnership's failure does not block the others. */
  private void maintain(PartnershipId partnership) {
    try {
      casework.erasureCleanup().run(partnership);
      recurringDuties.rebuild(partnership);
      casework.notes().purgeLeavers(partnership);
      casework.mail().purge(partnership, sentRetention);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "what comes round could not be derived for " + partnership);
    }
  }
}
