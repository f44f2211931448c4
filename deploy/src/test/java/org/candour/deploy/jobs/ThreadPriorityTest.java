package org.candour.deploy.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ThreadPriorityTest {
  @Test
  void lowers_only_the_calling_thread() throws Exception {
    int before = niceness();
    FutureTask<Integer> lowered =
        new FutureTask<>(
            () -> {
              ThreadPriority.lower();
              return niceness();
            });
    new Thread(lowered).start();
    assertThat(lowered.get()).isGreaterThanOrEqualTo(10);
    assertThat(niceness()).isEqualTo(before);
  }

  /** Reads the nineteenth field of proc_pid_stat(5). The second is a name in brackets. */
  private static int niceness() throws IOException {
    String stat = Files.readString(Path.of("/proc/thread-self/stat"));
    return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[16]);
  }
}
