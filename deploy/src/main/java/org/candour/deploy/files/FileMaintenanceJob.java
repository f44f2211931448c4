package org.candour.deploy.files;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.files.FileMaintenanceService;
import org.jspecify.annotations.Nullable;

/**
 * Background job that retries outstanding virus scans and removes the remains of unused files. Runs
 * every two minutes, on one node at a time.
 */
@ApplicationScoped
public class FileMaintenanceJob {
  private static final Logger LOG = Logger.getLogger(FileMaintenanceJob.class.getName());
  private static final Duration EVERY = Duration.ofMinutes(2);

  private final String node = UUID.randomUUID().toString();
  private final FileMaintenanceService rounds;

  @Resource @Nullable ManagedScheduledExecutorService executor;
  private @Nullable ScheduledFuture<?> schedule;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected FileMaintenanceJob() {
    this.rounds = null;
  }

  @Inject
  public FileMaintenanceJob(FileMaintenanceService rounds) {
    this.rounds = rounds;
  }

  void atStart(@Observes @Initialized(ApplicationScoped.class) Object application) {
    schedule =
        Optional.ofNullable(executor)
            .orElseThrow()
            .scheduleWithFixedDelay(
                this::runOnce, EVERY.toSeconds(), EVERY.toSeconds(), TimeUnit.SECONDS);
  }

  @PreDestroy
  void stop() {
    Optional.ofNullable(schedule).ifPresent(future -> future.cancel(false));
  }

  /** Catches exceptions, because a scheduled task that throws is never run again. */
  private void runOnce() {
    try {
      rounds.run(node, EVERY.plus(EVERY.dividedBy(2)));
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "files were not looked after in this round", e);
    }
  }
}
