package org.candour.deploy.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.candour.deploy.settings.StartupException;

/**
 * Records the process ID of the embedded database. If the service is killed, the orphaned server
 * keeps the lock on the data and would make the next start fail.
 */
record PidFile(Path file) {
  private static final long STOP_TIMEOUT_SECONDS = 60;

  void write(Process server) throws IOException {
    Files.writeString(file, Long.toString(server.pid()));
  }

  void delete() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Stops the recorded process, but only if it is a server on this data directory, because process
   * IDs are reused.
   */
  void stopOrphan(Path data) throws StartupException {
    Optional<ProcessHandle> orphan = recordedProcess().filter(process -> servesFrom(process, data));
    if (orphan.isPresent()) {
      stop(orphan.get());
    }
    delete();
  }

  private Optional<ProcessHandle> recordedProcess() throws StartupException {
    try {
      return Files.exists(file)
          ? ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
          : Optional.empty();
    } catch (IOException e) {
      throw new StartupException("The file " + file + " cannot be read: " + e.getMessage(), e);
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static boolean servesFrom(ProcessHandle process, Path data) {
    List<String> arguments = process.info().arguments().map(List::of).orElse(List.of());
    return arguments.contains("--datadir=" + data);
  }

  private static void stop(ProcessHandle orphan) throws StartupException {
    orphan.destroy();
    try {
      orphan.onExit().orTimeout(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      throw new StartupException(
          "A database server left by an earlier run, process " + orphan.pid() + ", does not stop.",
          e);
    }
  }
}
