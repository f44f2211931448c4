package org.candour.deploy.database;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.candour.deploy.settings.StartupException;

/** A database server process started by this service. */
record MariaDbProcess(Process process, PidFile pid, Path log) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * Writes the PID file so that a later start can stop an orphan. Stops the server if that fails.
   */
  void writePidFile() throws IOException {
    try {
      pid.write(process);
    } catch (IOException e) {
      stop();
      throw e;
    }
  }

  /**
   * Waits for the protocol greeting, which the server sends only after running the account
   * statements.
   */
  void awaitReady(int port) throws StartupException {
    Instant latest = Instant.now().plus(TIMEOUT);
    while (!greets(port)) {
      if (!process.isAlive() || Instant.now().isAfter(latest)) {
        stop();
        throw new StartupException("The database did not start. See " + log + ".");
      }
      pause();
    }
  }

  /** Stops the server gracefully, killing it if the timeout passes. */
  void stop() {
    try {
      process.destroy();
      if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor();
      }
      pid.delete();
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  private static boolean greets(int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
      socket.setSoTimeout(1_000);
      return socket.getInputStream().read() > 0;
    } catch (IOException e) {
      return false;
    }
  }

  private void pause() throws StartupException {
    try {
      process.waitFor(20, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      stop();
      Thread.currentThread().interrupt();
      throw new StartupException("Interrupted while the database was starting.", e);
    }
  }
}
