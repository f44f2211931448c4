package org.candour.deploy.start;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.casework.Casework;
import org.candour.casework.meetings.ComingRound;
import org.candour.tenancy.PartnershipId;
import org.eclipse.microprofile.config.Config;

/**
 * What is done every hour, on one node at a time: what comes round outside any one review is
 * derived anew, so that the work list knows what a day that ended has made due; the notes that
 * people kept for themselves go once they have left; outstanding erasures are completed; and what
 * went out long ago is forgotten.
 */
@ApplicationScoped
public class Hourly {
  private static final Logger LOG = Logger.getLogger(Hourly.class.getName());
  private static final Duration HOUR = Duration.ofHours(1);

  /** Slightly under an hour, so that the lease has expired by the next run. */
  private static final Duration LEASE = Duration.ofMinutes(55);

  private final String node = UUID.randomUUID().toString();
  private final ComingRound round;
  private final Casework casework;
  private final Duration kept;

  @Resource(lookup = "java:comp/DefaultManagedScheduledExecutorService")
  @SuppressWarnings("NullAway")
  private ManagedScheduledExecutorService executor;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Hourly() {
    this.round = null;
    this.casework = null;
    this.kept = null;
  }

  @Inject
  public Hourly(ComingRound round, Casework casework, Config config) {
    this.round = round;
    this.casework = casework;
    this.kept = Duration.ofDays(config.getValue("candour.sent.kept", Long.class));
  }

  /** Runs once immediately, so that the first page served is up to date, and then every hour. */
  void begin() {
    once();
    var unused =
        executor.scheduleAtFixedRate(
            this::once, HOUR.toMinutes(), HOUR.toMinutes(), TimeUnit.MINUTES);
  }

  /** Catches exceptions, because a scheduled task that throws is never run again. */
  private void once() {
    try {
      round.turn(node, LEASE).forEach(this::derive);
    } catch (RuntimeException e) {
      LOG.log(
          Level.WARNING, "what comes round could not be derived; it is tried again in an hour", e);
    }
  }

  /** Catches exceptions so that one partnership's failure does not block the others. */
  private void derive(PartnershipId partnership) {
    try {
      casework.erasureCleanup().run(partnership);
      round.derive(partnership);
      casework.notes().forgetOfThoseWhoLeft(partnership);
      casework.mail().forget(partnership, kept);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "what comes round could not be derived for " + partnership);
    }
  }
}
