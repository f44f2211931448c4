package org.candour.deploy.audittrail;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.common.store.PendingWorkRepository;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.VisitSchedule;
import org.candour.application.records.audittrail.RestoreRecovery;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.deploy.jobs.Job;
import org.candour.domain.tenancy.PartnershipId;
import org.eclipse.microprofile.config.Config;

/**
 * Background job that signs the tree head of each partnership that needs one every {@code
 * candour.heads.seconds}, on one node at a time. The first run is soon after startup, to close any
 * gap.
 *
 * <p>The schedule is kept in memory, so that no one can postpone the integrity check by editing the
 * database.
 *
 * <p>Correctness does not depend on the lease: if two nodes sign at once, one gets a write conflict
 * on the counter.
 */
@SingletonBean
public class TreeHeadSigningJob implements Job {
  private static final Logger LOG = Logger.getLogger(TreeHeadSigningJob.class.getName());
  private static final String LEASE = "signed-heads";
  private static final Duration INITIAL_DELAY = Duration.ofSeconds(5);
  private static final Duration TIME_AT_SHUTDOWN = Duration.ofSeconds(20);

  private final String node = UUID.randomUUID().toString();
  private final Instant begun = Instant.now();
  private final VisitSchedule schedule = new VisitSchedule();
  private final InstantSource clock;
  private final Store store;
  private final TreeHeadSigner heads;
  private final RestoreRecovery restore;
  private final Duration interval;
  private volatile boolean hasRun;

  @Inject
  public TreeHeadSigningJob(
      Store store,
      TreeHeadSigner heads,
      RestoreRecovery restore,
      InstantSource clock,
      Config config) {
    this.clock = clock;
    this.store = store;
    this.heads = heads;
    this.restore = restore;
    this.interval = Duration.ofSeconds(config.getValue("candour.heads.seconds", Long.class));
  }

  @Override
  public String name() {
    return "tree-head-signing";
  }

  @Override
  public Duration interval() {
    return interval;
  }

  @Override
  public Duration initialDelay() {
    return INITIAL_DELAY;
  }

  @Override
  public Level failureLevel() {
    return Level.SEVERE;
  }

  @Override
  public void run() {
    hasRun = true;
    if (!restore.isPending() && mayRun()) {
      Instant now = clock.instant();
      int failed = 0;
      for (PartnershipActivity activity : schedule.due(activity(), now)) {
        if (sign(activity.partnership())) {
          schedule.visited(activity, now, heads.nextIdleHead(activity.partnership()));
        } else {
          failed++;
        }
      }
      if (failed > 0) {
        throw new IllegalStateException(failed + " tree heads were not signed");
      }
    }
  }

  /**
   * Signs recent changes once the last request has ended. A restore begins with a shutdown, and
   * signing brings the recovery log up to date.
   */
  void signAtShutdown(@Observes @BeforeDestroyed(ApplicationScoped.class) Object application) {
    Instant deadline = clock.instant().plus(TIME_AT_SHUTDOWN);
    // Older changes are signed already, even if the lease has passed to another node.
    Instant recent = clock.instant().minus(interval.multipliedBy(3));
    try {
      if (!hasRun || restore.isPending()) {
        return;
      }
      for (PartnershipActivity activity : activity()) {
        if (clock.instant().isAfter(deadline)) {
          LOG.warning("There was no time to sign every tree head before stopping");
          return;
        }
        if (activity.lastWrite().isAfter(recent)) {
          sign(activity.partnership());
        }
      }
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "The tree heads could not be signed before stopping", e);
    }
  }

  private List<PartnershipActivity> activity() {
    return store.inTransactionWithRetry(
        tx -> tx.repository(PendingWorkRepository.class).activity());
  }

  /**
   * Proceeds without the lease for one lease period after startup, because the previous process may
   * still hold it.
   */
  private boolean mayRun() {
    // 1.5 times the interval: the holder keeps the lease, and another node soon takes over if it
    // fails
    Duration lease = interval.plus(interval.dividedBy(2));
    boolean ours =
        store.inTransactionWithRetry(
            tx -> tx.repository(LeaseRepository.class).tryLease(LEASE, node, lease));
    return ours || Instant.now().isBefore(begun.plus(lease));
  }

  private boolean sign(PartnershipId partnership) {
    try {
      Optional<String> refused = heads.signIfChanged(partnership).refused();
      refused.ifPresent(
          why ->
              LOG.severe(
                  () ->
                      "The tree head of "
                          + partnership
                          + " was not signed: "
                          + why
                          + ". Verify the audit trail with “java -jar candour.jar verify”."));
      return refused.isEmpty();
    } catch (RuntimeException e) {
      LOG.log(Level.SEVERE, e, () -> "The tree head of " + partnership + " could not be signed");
      return false;
    }
  }
}
