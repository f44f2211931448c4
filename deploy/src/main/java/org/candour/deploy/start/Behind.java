package org.candour.deploy.start;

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
import org.candour.casework.BehindThePages;
import org.candour.tenancy.PartnershipId;

/**
 * Runs queued background work: promptly for work started on this node, and every 30 seconds for
 * work left by another node or an earlier process.
 */
@ApplicationScoped
public class Behind {
  private static final Logger LOG = Logger.getLogger(Behind.class.getName());
  private static final long PAUSE = 250;
  private static final Duration LEFT_BY_OTHERS = Duration.ofSeconds(30);

  private final String node = UUID.randomUUID().toString();
  private final BehindThePages work;
  private long lookedAt = System.nanoTime() - LEFT_BY_OTHERS.toNanos();

  @Resource(lookup = "java:comp/DefaultManagedScheduledExecutorService")
  @SuppressWarnings("NullAway")
  private ManagedScheduledExecutorService executor;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Behind() {
    this.work = null;
  }

  @Inject
  public Behind(BehindThePages work) {
    this.work = work;
  }

  /** Starts the schedule. */
  void begin() {
    var unused = executor.scheduleWithFixedDelay(this::once, PAUSE, PAUSE, TimeUnit.MILLISECONDS);
  }

  /** Catches exceptions, because a scheduled task that throws is never run again. */
  private void once() {
    try {
      Deque<PartnershipId> turns = new ArrayDeque<>(work.begun());
      if (System.nanoTime() - lookedAt >= LEFT_BY_OTHERS.toNanos()) {
        lookedAt = System.nanoTime();
        work.everywhere().stream().filter(p -> !turns.contains(p)).forEach(turns::add);
      }
      // round robin, one unit each, so that a large partnership does not starve the others
      while (!turns.isEmpty()) {
        PartnershipId next = turns.remove();
        if (further(next)) {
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
  private boolean further(PartnershipId partnership) {
    try {
      return work.next(partnership, node);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, e, () -> "what goes on behind the pages failed for " + partnership);
      return false;
    }
  }
}
