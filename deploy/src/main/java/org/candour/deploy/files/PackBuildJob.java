package org.candour.deploy.files;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.packs.PackPdfGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Makes packs: at once where somebody asked for one on this node, and every minute whatever another
 * node or an earlier start has left.
 *
 * <p>The server's scheduler only wakes a worker. It has a single thread, so a long pack on it would
 * hold up email and every other job.
 */
@ApplicationScoped
public class PackBuildJob {
  private static final Logger LOG = Logger.getLogger(PackBuildJob.class.getName());
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int RUNS_PER_FULL_SCAN = 60;

  /** Two, so that one partnership's long pack does not delay the others. */
  private static final int WORKERS = 2;

  private final String node = UUID.randomUUID().toString();
  private final PackPdfGenerator maker;
  private int turns;

  @Resource @Nullable ManagedScheduledExecutorService executor;
  @Resource @Nullable ManagedThreadFactory threads;
  private @Nullable ExecutorService workers;
  private @Nullable ScheduledFuture<?> schedule;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected PackBuildJob() {
    this.maker = null;
  }

  @Inject
  public PackBuildJob(PackPdfGenerator maker) {
    this.maker = maker;
  }

  void atStart(@Observes @Initialized(ApplicationScoped.class) Object application) {
    // no queue: a wake-up is dropped while both workers are busy, and the next comes in a second
    ExecutorService pool =
        new ThreadPoolExecutor(
            0,
            WORKERS,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            Optional.ofNullable(threads).orElseThrow(),
            new ThreadPoolExecutor.DiscardPolicy());
    workers = pool;
    schedule =
        Optional.ofNullable(executor)
            .orElseThrow()
            .scheduleWithFixedDelay(
                () -> wake(pool), PAUSE.toSeconds(), PAUSE.toSeconds(), TimeUnit.SECONDS);
  }

  @PreDestroy
  void stop() {
    Optional.ofNullable(schedule).ifPresent(future -> future.cancel(false));
    Optional.ofNullable(workers).ifPresent(ExecutorService::shutdown);
  }

  private void wake(ExecutorService pool) {
    turns = (turns + 1) % RUNS_PER_FULL_SCAN;
    boolean everywhere = turns == 0;
    pool.execute(() -> runOnce(everywhere));
  }

  private void runOnce(boolean everywhere) {
    try {
      maker.run(node + " " + Thread.currentThread().getId(), everywhere);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "packs were not made in this turn", e);
    }
  }
}
