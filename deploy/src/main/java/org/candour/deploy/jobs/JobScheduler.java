package org.candour.deploy.jobs;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Runs each {@link Job} on workers of its own until the service stops, so that none waits for
 * another.
 */
@ApplicationScoped
public class JobScheduler {
  private final List<JobWorkers> running = new CopyOnWriteArrayList<>();

  /**
   * A scheduled job's progress, for monitoring.
   *
   * @param lastSuccess when it last ran without failing; at first, when it was scheduled
   * @param longestWait the longest time by which a run has begun after it was due
   */
  public record JobStatus(
      String name, Duration interval, Instant lastSuccess, Duration longestWait) {}

  public List<JobStatus> statuses() {
    return running.stream().map(JobWorkers::status).toList();
  }

  /** Schedules the jobs that are enabled. Each run first waits for {@code awaitData} to return. */
  void start(Iterable<Job> jobs, Runnable awaitData) {
    for (Job job : jobs) {
      if (job.isEnabled()) {
        JobWorkers workers = new JobWorkers(job, awaitData);
        running.add(workers);
        workers.start();
      }
    }
  }

  @PreDestroy
  void stop() {
    running.forEach(JobWorkers::stop);
  }
}
