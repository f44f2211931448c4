package org.candour.deploy.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.logging.Logger;
import org.candour.deploy.jobs.JobScheduler.JobStatus;

/**
 * The threads that run one job. They are not managed threads, because the server's scheduler has
 * only one, and its thread factory refuses to start any while the application is being deployed.
 */
final class JobWorkers {
  private static final Logger LOG = Logger.getLogger(JobWorkers.class.getName());

  private final Job job;
  private final Runnable awaitData;
  private final ScheduledExecutorService executor;
  private final LongAccumulator longestWaitNanos = new LongAccumulator(Math::max, 0);
  private volatile Instant lastSuccess = Instant.now();

  JobWorkers(Job job, Runnable awaitData) {
    this.job = job;
    this.awaitData = awaitData;
    this.executor = Executors.newScheduledThreadPool(job.workers(), this::newThread);
  }

  private Thread newThread(Runnable work) {
    Thread thread =
        new Thread(
            () -> {
              if (job.hasLowPriority()) {
                ThreadPriority.lower();
              }
              work.run();
            },
            "job " + job.name());
    thread.setDaemon(true);
    return thread;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // a run catches whatever it throws
  void start() {
    for (int worker = 0; worker < job.workers(); worker++) {
      executor.scheduleWithFixedDelay(
          new Runs(), job.initialDelay().toNanos(), job.interval().toNanos(), TimeUnit.NANOSECONDS);
    }
    LOG.fine(() -> "Scheduled job " + job.name() + " every " + job.interval());
  }

  /** Starts no further run. One under way is not interrupted, because it may be writing a file. */
  void stop() {
    executor.shutdown();
  }

  JobStatus status() {
    return new JobStatus(
        job.name(), job.interval(), lastSuccess, Duration.ofNanos(longestWaitNanos.get()));
  }

  /** One worker's series of runs. */
  private final class Runs implements Runnable {
    private long dueNanos = System.nanoTime() + job.initialDelay().toNanos();

    /** Catches errors too, because a scheduled task that throws is never run again. */
    @Override
    public void run() {
      longestWaitNanos.accumulate(System.nanoTime() - dueNanos);
      try {
        awaitData.run();
        if (!executor.isShutdown()) {
          job.run();
          lastSuccess = Instant.now();
        }
      } catch (RuntimeException | Error e) {
        LOG.log(job.failureLevel(), e, () -> "Job " + job.name() + " failed and will be retried");
      }
      dueNanos = System.nanoTime() + job.interval().toNanos();
    }
  }
}
