package org.candour.deploy.files;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.UUID;
import org.candour.application.cases.files.FileMaintenanceService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.deploy.jobs.PeriodicJob;
import org.candour.deploy.jobs.SweepPacer;

/**
 * Background job that retries outstanding virus scans and removes the remains of unused files. Runs
 * every two minutes, on one node at a time.
 */
@SingletonBean
public class FileMaintenanceJob extends PeriodicJob {
  private static final Duration INTERVAL = Duration.ofMinutes(2);

  private final String node = UUID.randomUUID().toString();
  private final FileMaintenanceService maintenance;
  private final SweepPacer pacer;

  @Inject
  public FileMaintenanceJob(FileMaintenanceService maintenance, SweepPacer pacer) {
    super("file-maintenance", INTERVAL);
    this.maintenance = maintenance;
    this.pacer = pacer;
  }

  @Override
  public void run() {
    maintenance.run(node, INTERVAL.plus(INTERVAL.dividedBy(2)), pacer::forEach);
  }
}
