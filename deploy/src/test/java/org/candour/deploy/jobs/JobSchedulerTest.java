package org.candour.deploy.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.candour.deploy.jobs.JobScheduler.JobStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobSchedulerTest {
  private final JobScheduler scheduler = new JobScheduler();
  private final CompletableFuture<Boolean> testEnded = new CompletableFuture<>();

  private record TestJob(String name, boolean isEnabled, int workers, Runnable work)
      implements Job {
    TestJob(String name, Runnable work) {
      this(name, true, 1, work);
    }

    @Override
    public Duration interval() {
      return Duration.ofMillis(10);
    }

    @Override
    public void run() {
      work.run();
    }
  }

  @AfterEach
  void stop() {
    scheduler.stop();
    testEnded.complete(true);
  }

  private void start(Job... jobs) {
    scheduler.start(List.of(jobs), () -> {});
  }

  @Test
  void a_job_that_fails_runs_again() throws InterruptedException {
    CountDownLatch runs = new CountDownLatch(2);
    Runnable failing =
        () -> {
          runs.countDown();
          throw new IllegalStateException("expected by the test");
        };
    start(new TestJob("failing", failing));
    assertThat(runs.await(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void a_job_with_two_workers_runs_twice_at_once() throws InterruptedException {
    CountDownLatch runs = new CountDownLatch(2);
    Runnable endless =
        () -> {
          runs.countDown();
          testEnded.join();
        };
    start(new TestJob("packs", true, 2, endless));
    assertThat(runs.await(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void only_enabled_jobs_are_scheduled_and_report_how_late_they_began()
      throws InterruptedException {
    CountDownLatch runs = new CountDownLatch(2);
    start(new TestJob("enabled", runs::countDown), new TestJob("disabled", false, 1, () -> {}));
    assertThat(runs.await(30, TimeUnit.SECONDS)).isTrue();

    assertThat(scheduler.statuses()).extracting(JobStatus::name).containsExactly("enabled");
    assertThat(scheduler.statuses().get(0).longestWait())
        .isPositive()
        .isLessThan(Duration.ofSeconds(30));
  }

  @Test
  void stopping_ends_the_workers() throws Exception {
    CompletableFuture<Thread> worker = new CompletableFuture<>();
    start(new TestJob("job", () -> worker.complete(Thread.currentThread())));
    Thread thread = worker.get(30, TimeUnit.SECONDS);

    scheduler.stop();

    thread.join(30_000);
    assertThat(thread.isAlive()).isFalse();
  }
}
