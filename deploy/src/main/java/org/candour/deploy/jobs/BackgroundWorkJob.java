package org.candour.deploy.jobs;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.BackgroundWork;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Runs queued background work: promptly for work started on this node, and every 30 seconds for
 * work left by another node or an earlier process.
 */
@SingletonBean
public class BackgroundWorkJob extends PeriodicJob {
  private static final Logger LOG = Logger.getLogger(BackgroundWorkJob.class.getName());
  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final Duration FULL_SCAN_INTERVAL = Duration.ofSeconds(30);

  private final String node = UUID.randomUUID().toString();
  private final BackgroundWork work;
  private long lastFullScanNanos = System.nanoTime() - FULL_SCAN_INTERVAL.toNanos();

  @Inject
  public BackgroundWorkJob(BackgroundWork work) {
    super("background-work", INTERVAL);
    this.work = work;
  }

  @Override
  public void run() {
    Deque<PartnershipId> turns = new ArrayDeque<>(work.takeTriggered());
    if (System.nanoTime() - lastFullScanNanos >= FULL_SCAN_INTERVAL.toNanos()) {
      lastFullScanNanos = System.nanoTime();
      work.partnershipsWithWork().stream()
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
  }

  /**
   * Runs one unit of work. Catches exceptions so that one partnership's failure does not block the
   * others.
   */
  private boolean runNextUnit(PartnershipId partnership) {
    try {
      return work.runNextBatch(partnership, node);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "Background work failed for " + partnership);
      return false;
    }
  }
}
