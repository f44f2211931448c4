package org.candour.deploy.jobs;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Runs one background job repeatedly until the service stops. */
@Dependent
public class FixedDelayJobScheduler {
  private static final Logger LOG = Logger.getLogger(FixedDelayJobScheduler.class.getName());

  @Resource @Nullable ManagedScheduledExecutorService executor;
  private @Nullable ScheduledFuture<?> schedule;

  /**
   * Starts the schedule, with the given delay before each run.
   *
   * @param failed the message logged when a run fails
   */
  public void start(Duration pause, Runnable round, String failed) {
    schedule =
        Optional.ofNullable(executor)
            .orElseThrow()
            .scheduleWithFixedDelay(
                () -> runAndLogFailure(round, failed),
                pause.toSeconds(),
                pause.toSeconds(),
                TimeUnit.SECONDS);
  }

  /** Catches exceptions, because a scheduled task that throws is never run again. */
  private static void runAndLogFailure(Runnable round, String failed) {
    try {
      round.run();
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, failed, e);
    }
  }

  @PreDestroy
  void stop() {
    Optional.ofNullable(schedule).ifPresent(future -> future.cancel(false));
  }
}
