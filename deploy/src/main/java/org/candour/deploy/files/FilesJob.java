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
import org.candour.casework.files.FileRounds;
import org.jspecify.annotations.Nullable;

/**
 * Background job that retries outstanding virus scans and removes the remains of unused files. Runs
 * every two minutes, on one node at a time.
 */
@ApplicationScoped
public class FilesJob {
  private static final Logger LOG = Logger.getLogger(FilesJob.class.getName());
  private static final Duration EVERY = Duration.ofMinutes(2);

  private final String node = UUID.randomUUID().toString();
  private final FileRounds rounds;

  @Resource @Nullable ManagedScheduledExecutorService executor;
  private @Nullable ScheduledFuture<?> going;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected FilesJob() {
    this.rounds = null;
  }

  @Inject
  public FilesJob(FileRounds rounds) {
    this.rounds = rounds;
  }

  void atStart(@Observes @Initialized(ApplicationScoped.class) Object application) {
    going =
        Optional.ofNullable(executor)
            .orElseThrow()
            .scheduleWithFixedDelay(
                this::round, EVERY.toSeconds(), EVERY.toSeconds(), TimeUnit.SECONDS);
  }

  @PreDestroy
  void stop() {
    Optional.ofNullable(going).ifPresent(its -> its.cancel(false));
  }

  /** Catches exceptions, because a scheduled task that throws is never run again. */
  private void round() {
    try {
      rounds.turn(node, EVERY.plus(EVERY.dividedBy(2)));
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "files were not looked after in this round", e);
    }
  }
}
