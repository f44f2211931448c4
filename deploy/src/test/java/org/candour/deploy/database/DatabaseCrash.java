package org.candour.deploy.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Kills the embedded database of a data directory that the test has to itself. */
public final class DatabaseCrash {
  private DatabaseCrash() {}

  /** Returns once the server has exited. Its owner restarts it a few seconds later. */
  public static void in(Path home) {
    try {
      long pid = Long.parseLong(Files.readString(home.resolve("database/server.pid")).strip());
      ProcessHandle server = ProcessHandle.of(pid).orElseThrow();
      server.destroyForcibly();
      server.onExit().join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
