package org.candour.document.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.candour.document.worker.UnreadableFileException.Reason;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
  private static final Duration LONG = Duration.ofMinutes(2);
  private static final WorkerPool POOL = new WorkerPool(32, LONG);

  private final List<String> attempts = new CopyOnWriteArrayList<>();
  private final ReadAttempts recorder =
      new ReadAttempts() {
        @Override
        public boolean begin() {
          return !attempts.contains("given up") && attempts.add("begun");
        }

        @Override
        public void withdraw() {
          attempts.add("withdrawn");
        }

        @Override
        public void giveUp() {
          attempts.add("given up");
        }
      };
  private final FileContent file = new FileContent(1, out -> out.write(7), recorder);

  private static ProcessHandle worker(WorkerPool pool, String owner) throws Exception {
    long pid =
        pool.run(
            owner, FileContent.of(new byte[0]), LONG, content -> ProcessHandle.current().pid());
    return ProcessHandle.of(pid).orElseThrow();
  }

  private static boolean hang() throws InterruptedException {
    return new CountDownLatch(1).await(1, TimeUnit.HOURS);
  }

  private void assertFails(Reason reason, Duration limit, FileTask<?, Exception> task) {
    assertThatThrownBy(() -> POOL.run("kent", file, limit, task))
        .hasFieldOrPropertyWithValue("reason", reason);
  }

  @Test
  void a_worker_is_another_process_and_survives_a_damaged_file() throws Exception {
    ProcessHandle first = worker(POOL, "kent");
    assertFails(Reason.DAMAGED, LONG, content -> content[1]);

    assertThat(worker(POOL, "dudley")).isEqualTo(first).isNotEqualTo(ProcessHandle.current());
    assertThat(attempts).containsExactly("begun", "withdrawn");
  }

  @Test
  void a_worker_does_not_inherit_the_environment() throws Exception {
    Set<String> names =
        POOL.run("kent", file, LONG, content -> Set.copyOf(System.getenv().keySet()));

    assertThat(System.getenv()).containsKey("PATH");
    assertThat(names).isSubsetOf("LANG", "LC_ALL", "LC_CTYPE", "HOME");
  }

  @Test
  void a_file_that_exhausts_the_memory_is_not_tried_again() {
    assertFails(Reason.TOO_LARGE, LONG, content -> new byte[64 << 20]);
    assertFails(Reason.GIVEN_UP, LONG, content -> content);
  }

  @Test
  void a_worker_that_hangs_is_ended_and_the_attempt_stays_counted() throws Exception {
    ProcessHandle hanging = worker(POOL, "kent");
    assertFails(Reason.STOPPED, Duration.ofMillis(200), content -> hang());

    assertThat(hanging.isAlive()).isFalse();
    assertThat(attempts).containsExactly("begun");
  }

  @Test
  void an_answer_that_is_not_plain_data_is_refused() {
    assertFails(Reason.STOPPED, LONG, content -> new File("any"));
  }

  @Test
  void a_failure_of_the_store_is_not_held_against_the_file() {
    FileContent cutShort = new FileContent(2, out -> out.write(7), recorder);

    assertThatThrownBy(() -> POOL.run("kent", cutShort, LONG, content -> content))
        .isInstanceOf(IOException.class);
    assertThat(attempts).containsExactly("begun", "withdrawn");
  }

  @Test
  void one_owner_cannot_take_every_worker_and_a_killed_worker_is_replaced() throws Exception {
    WorkerPool pool = new WorkerPool(32, Duration.ZERO);
    ProcessHandle busy = worker(pool, "kent");
    CountDownLatch taken = new CountDownLatch(1);
    FileContent endless = new FileContent(0, out -> taken.countDown(), recorder);
    FutureTask<Boolean> reading =
        new FutureTask<>(() -> pool.run("kent", endless, LONG, content -> hang()));
    new Thread(reading).start();
    taken.await();

    assertThatThrownBy(() -> worker(pool, "kent")).isInstanceOf(WorkerUnavailableException.class);
    assertThat(worker(pool, "dudley")).isNotEqualTo(busy);

    busy.destroyForcibly();
    assertThatThrownBy(reading::get).cause().hasFieldOrPropertyWithValue("reason", Reason.STOPPED);
    assertThat(worker(pool, "kent")).isNotEqualTo(busy);
  }
}
