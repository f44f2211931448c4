package org.candour.deploy.files;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.UUID;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.meetings.packs.PackPdfGenerator;
import org.candour.deploy.jobs.PeriodicJob;

/**
 * Builds packs: immediately for those requested on this node, and every 30 seconds for those left
 * by another node or an earlier process.
 */
@SingletonBean
public class PackBuildJob extends PeriodicJob {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration FULL_SCAN_INTERVAL = Duration.ofSeconds(30);

  /** Two, so that one partnership's long pack does not delay the others. */
  private static final int WORKERS = 2;

  private final String node = UUID.randomUUID().toString();
  private final PackPdfGenerator generator;
  private long lastFullScanNanos = System.nanoTime();

  @Inject
  public PackBuildJob(PackPdfGenerator generator) {
    super("pack-build", INTERVAL);
    this.generator = generator;
  }

  @Override
  public int workers() {
    return WORKERS;
  }

  /** A pack keeps a core busy, so it gives way to requests. */
  @Override
  public boolean hasLowPriority() {
    return true;
  }

  @Override
  public void run() {
    generator.run(node + " " + Thread.currentThread().getId(), claimFullScan());
  }

  private synchronized boolean claimFullScan() {
    boolean due = System.nanoTime() - lastFullScanNanos >= FULL_SCAN_INTERVAL.toNanos();
    if (due) {
      lastFullScanNanos = System.nanoTime();
    }
    return due;
  }
}
