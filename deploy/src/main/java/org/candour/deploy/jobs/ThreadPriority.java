package org.candour.deploy.jobs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Lowers a thread's scheduling priority, which the programs that it starts inherit. On Linux the
 * JVM ignores {@link Thread#setPriority}.
 */
final class ThreadPriority {
  private static final Logger LOG = Logger.getLogger(ThreadPriority.class.getName());

  /** On a busy core, the thread gets about a tenth of the time of one that serves a request. */
  private static final String NICENESS = "10";

  private ThreadPriority() {}

  /** Lowers the current thread's priority, or logs that this system cannot. */
  static void lower() {
    try {
      String id = Path.of("/proc/thread-self").toRealPath().toFile().getName();
      Process renice =
          new ProcessBuilder("renice", "-n", NICENESS, "-p", id)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (renice.waitFor() != 0) {
        throw new IOException("renice exited with status " + renice.exitValue());
      }
    } catch (IOException e) {
      LOG.log(Level.INFO, "A low-priority job runs at normal priority: {0}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
