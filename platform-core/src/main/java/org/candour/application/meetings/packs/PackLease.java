package org.candour.application.meetings.packs;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.Store;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Keeps a partnership's packs to one worker. The lease is short, so that another worker soon takes
 * over from a node that has crashed. A thread renews it, because converting one file can take
 * longer than that.
 */
final class PackLease implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger(PackLease.class.getName());

  /**
   * The times that govern a lease.
   *
   * @param patience how long it is still renewed for a worker that makes no progress
   */
  record Timing(Duration length, Duration renewal, Duration patience) {
    static final Timing USUAL =
        new Timing(Duration.ofSeconds(20), Duration.ofSeconds(5), Duration.ofMinutes(3));
  }

  private final Store store;
  private final String name;
  private final String worker;
  private final Timing timing;
  private final ScheduledExecutorService renewals =
      Executors.newSingleThreadScheduledExecutor(PackLease::thread);
  private volatile long progressedAt = System.nanoTime();

  private PackLease(Store store, PartnershipId partnership, String worker, Timing timing) {
    this.store = store;
    this.name = "packs " + partnership.value();
    this.worker = worker;
    this.timing = timing;
  }

  /** Takes a partnership's lease, unless another worker has it. */
  static Optional<PackLease> take(
      Store store, PartnershipId partnership, String worker, Timing timing) {
    PackLease lease = new PackLease(store, partnership, worker, timing);
    if (!lease.hold(timing.length())) {
      return Optional.empty();
    }
    long every = timing.renewal().toNanos();
    var unused =
        lease.renewals.scheduleWithFixedDelay(lease::renew, every, every, TimeUnit.NANOSECONDS);
    return Optional.of(lease);
  }

  void progressed() {
    progressedAt = System.nanoTime();
  }

  private synchronized void renew() {
    if (renewals.isShutdown() || System.nanoTime() - progressedAt >= timing.patience().toNanos()) {
      return;
    }
    try {
      hold(timing.length());
    } catch (RuntimeException e) {
      LOG.log(Level.FINE, "A pack's lease could not be renewed, and will be tried again", e);
    }
  }

  private boolean hold(Duration length) {
    return store.inTransactionWithRetry(
        tx -> tx.repository(LeaseRepository.class).tryLease(name, worker, length));
  }

  @Override
  public synchronized void close() {
    renewals.shutdown();
    hold(Duration.ZERO);
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "pack-lease");
    thread.setDaemon(true);
    return thread;
  }
}
