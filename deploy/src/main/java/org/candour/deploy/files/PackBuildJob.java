package org.candour.deploy.files;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.meetings.packs.PackPdfGenerator;
import org.candour.deploy.jobs.Job;
import org.jspecify.annotations.Nullable;

/**
 * Builds packs: immediately for those requested on this node, and every minute for those left by
 * another node or an earlier process.
 *
 * <p>The server's scheduler only wakes a worker. It has a single thread, so a long pack on it would
 * hold up email and every other job.
 */
@SingletonBean
public class PackBuildJob implements Job {
  private static final Logger LOG = Logger.getLogger(PackBuildJob.class.getName());
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final int RUNS_PER_FULL_SCAN = 60;

  /** Two, so that one partnership's long pack does not delay the others. */
  private static final int WORKERS = 2;

  private final String node = UUID.randomUUID().toString();
  private final PackPdfGenerator generator;
  private int turns;

  @Resource @Nullable ManagedThreadFactory threads;
  private @Nullable ExecutorService workers;

  @Inject
  public PackBuildJob(PackPdfGenerator generator) {
    this.generator = generator;
  }

  @Override
  public String name() {
    return "pack-build";
  }

  @Override
  public Duration interval() {
    return INTERVAL;
  }

  @PostConstruct
  void startWorkers() {
    // no queue: a wake-up is dropped while both workers are busy, and the next comes in a second
    workers =
        new ThreadPoolExecutor(
            0,
            WORKERS,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            this::worker,
            new ThreadPoolExecutor.DiscardPolicy());
  }

  /** A pack keeps a core busy, so it gives way to requests. */
  private Thread worker(Runnable work) {
    return Objects.requireNonNull(threads)
        .newThread(
            () -> {
              ThreadPriority.lower();
              work.run();
            });
  }

  @PreDestroy
  void stopWorkers() {
    Objects.requireNonNull(workers).shutdown();
  }

  @Override
  public void run() {
    turns = (turns + 1) % RUNS_PER_FULL_SCAN;
    boolean everywhere = turns == 0;
    Objects.requireNonNull(workers).execute(() -> buildPacks(everywhere));
  }

  private void buildPacks(boolean everywhere) {
    try {
      generator.run(node + " " + Thread.currentThread().getId(), everywhere);
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "Pack build job failed", e);
    }
  }
}
