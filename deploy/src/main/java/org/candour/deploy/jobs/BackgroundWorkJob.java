package org.candour.deploy.jobs;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.BackgroundWork;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Runs queued background work: promptly for work started on this node, and every 30 seconds for
 * work left by another node or an earlier process.
 */
@ApplicationScoped
public class BackgroundWorkJob {
  private static final Logger LOG = Logger.getLogger(BackgroundWorkJob.class.getName());
  private static final long PAUSE = 250;
  private static final Duration FULL_SCAN_INTERVAL = Duration.ofSeconds(30);

  private final String node = UUID.randomUUID().toString();
  private final BackgroundWork work;
  private long lastFullScanNanos = System.nanoTime() - FULL_SCAN_INTERVAL.toNanos();

  @Resource(lookup = "java:comp/DefaultManagedScheduledExecutorService")
  @SuppressWarnings("NullAway")
  private ManagedScheduledExecutorService executor;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected BackgroundWorkJob() {
    this.work = null;
  }

  @Inject
  public BackgroundWorkJob(BackgroundWork work) {
    this.work = work;
  }

  /** Starts the schedule. */
  void start() {
    var unused =
        executor.scheduleWithFixedDelay(this::runOnce, PAUSE, PAUSE, TimeUnit.MILLISECONDS);
  }

  /** Catches exceptions, because a scheduled task that throws is never run again. */
  private void runOnce() {
    try {
      Deque<PartnershipId> turns = new ArrayDeque<>(work.takeTriggered());
      if (System.nanoTime() - lastFullScanNanos >= FULL_SCAN_INTERVAL.toNanos()) {
        lastFullScanNanos = System.nanoTime();
        work.allPartnerships().stream()
            .filter(partnership -> !turns.contains(partnership))
            .forEach(turns::add);
      }
      // round robin, one unit each, so that a large partnership does not starve the others
      while (!turns.isEmpty()) {
        PartnershipId next = turns.remove();
        if (runNextUnit(next)) {
          turns.add(next);
        }
      }
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "what goes on behind the pages stopped; it goes on shortly", e);
    }
  }

  /**
   * Runs one unit of work. Catches exceptions so that one partnership's failure does not block the
   * others.
   */
  private boolean runNextUnit(PartnershipId partnership) {
    try {
      return work.runNextBatch(partnership, node);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "what goes on behind the pages failed for " + partnership);
      return false;
    }
  }
}
