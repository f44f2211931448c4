package org.candour.deploy.database;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.candour.deploy.settings.StartupException;

/** The command-line options with which the embedded database is launched. */
record MariaDbOptions(
    MariaDbBinaries programs, Path data, Path init, int port, Duration longestStatement) {

  MariaDbProcess launch(Path log, PidFile pid) throws StartupException {
    try {
      Process process =
          MariaDbBinaries.process(command(), data)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start();
      MariaDbProcess server = new MariaDbProcess(process, pid, log);
      server.writePidFile();
      return server;
    } catch (IOException e) {
      throw new StartupException("The database could not be started: " + e.getMessage(), e);
    }
  }

  private List<String> command() {
    return programs.server(
        "--datadir=" + data,
        "--port=" + port,
        "--bind-address=127.0.0.1",
        "--socket=server.sock", // relative to the data directory, because an absolute path may
        // exceed the socket path limit
        "--init-file=" + init,
        "--skip-ssl", // saves seconds of key generation at each start; traffic stays on loopback
        "--max-statement-time=" + longestStatement.toSeconds(),
        "--character-set-server=utf8mb4",
        "--default-time-zone=+00:00",
        "--sql-mode=STRICT_ALL_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION,"
            + "ONLY_FULL_GROUP_BY,NO_ZERO_DATE,NO_ZERO_IN_DATE",
        "--innodb-buffer-pool-size=256M",
        "--innodb-flush-log-at-trx-commit=1");
  }
}
