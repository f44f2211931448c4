package org.candour.deploy.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JobSchedulerTest {
  private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1);
  private final JobScheduler scheduler = new JobScheduler();

  private record TestJob(String name, Duration interval, boolean isEnabled, Runnable work)
      implements Job {
    @Override
    public void run() {
      work.run();
    }
  }

  @BeforeEach
  void injectExecutor() {
    executor.setRemoveOnCancelPolicy(true);
    scheduler.executor = executor;
  }

  @AfterEach
  void stopExecutor() {
    executor.shutdownNow();
  }

  @Test
  void a_job_that_fails_runs_again() throws InterruptedException {
    CountDownLatch runs = new CountDownLatch(2);
    Runnable failing =
        () -> {
          runs.countDown();
          throw new IllegalStateException("expected by the test");
        };

    scheduler.start(List.of(new TestJob("failing", Duration.ofMillis(50), true, failing)));

    assertThat(runs.await(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void only_enabled_jobs_are_scheduled_and_stopping_cancels_them() {
    scheduler.start(
        List.of(
            new TestJob("enabled", Duration.ofHours(1), true, () -> {}),
            new TestJob("disabled", Duration.ofHours(1), false, () -> {})));
    assertThat(executor.getQueue()).hasSize(1);

    scheduler.stop();
    assertThat(executor.getQueue()).isEmpty();
  }
}
