package org.candour.deploy.jobs;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Runs {@link Job}s on the server's managed executor until the service stops. */
@ApplicationScoped
public class JobScheduler {
  private static final Logger LOG = Logger.getLogger(JobScheduler.class.getName());

  private final List<ScheduledFuture<?>> schedules = new CopyOnWriteArrayList<>();
  private final Map<String, JobStatus> statuses = new ConcurrentHashMap<>();

  @Resource(
      type = ManagedScheduledExecutorService.class,
      lookup = "java:comp/DefaultManagedScheduledExecutorService")
  @Nullable ScheduledExecutorService executor;

  /**
   * A scheduled job's progress, for monitoring.
   *
   * @param lastSuccess when it last ran without failing; at first, when it was scheduled
   */
  public record JobStatus(String name, Duration interval, Instant lastSuccess) {}

  public List<JobStatus> statuses() {
    return List.copyOf(statuses.values());
  }

  private void recordSuccess(Job job) {
    statuses.put(job.name(), new JobStatus(job.name(), job.interval(), Instant.now()));
  }

  /** Schedules the jobs that are enabled. */
  void start(Iterable<Job> jobs) {
    start(jobs, () -> {});
  }

  /** Schedules the jobs that are enabled. Each run first waits for {@code awaitData} to return. */
  void start(Iterable<Job> jobs, Runnable awaitData) {
    for (Job job : jobs) {
      if (job.isEnabled()) {
        recordSuccess(job);
        schedules.add(
            Objects.requireNonNull(executor)
                .scheduleWithFixedDelay(
                    () -> {
                      awaitData.run();
                      if (!Thread.currentThread().isInterrupted()) {
                        runOnce(job);
                      }
                    },
                    job.initialDelay().toMillis(),
                    job.interval().toMillis(),
                    TimeUnit.MILLISECONDS));
        LOG.fine(() -> "Scheduled job " + job.name() + " every " + job.interval());
      }
    }
  }

  /**
   * Runs a job on the calling thread. Catches exceptions, because a scheduled task that throws is
   * never run again.
   */
  void runOnce(Job job) {
    try {
      job.run();
      recordSuccess(job);
    } catch (RuntimeException e) {
      LOG.log(job.failureLevel(), e, () -> "Job " + job.name() + " failed and will be retried");
    }
  }

  @PreDestroy
  void stop() {
    schedules.forEach(schedule -> schedule.cancel(false));
  }
}
