package org.candour.deploy.launch;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.candour.deploy.database.TestMariaDb;

/**
 * Runs the database client against a running service through the local socket, as
 * docs/embedded-database.md describes for administrators.
 */
public record DatabaseClient(Path home) {

  /** Executes a statement and returns its output. */
  public String query(String statement) {
    ProcessBuilder client = command();
    client.command().add("--execute=" + statement);
    byte[] output = Unchecked.unchecked(() -> client.start().getInputStream().readAllBytes());
    return new String(output, StandardCharsets.UTF_8).strip();
  }

  /** Returns the client's command, which reads statements from its input. */
  public ProcessBuilder command() {
    return new ProcessBuilder(
            TestMariaDb.PROGRAMS.client().toString(),
            "--no-defaults",
            "--skip-ssl",
            "--skip-column-names",
            "--socket=server.sock",
            "--user=" + System.getProperty("user.name"))
        .directory(home.resolve("database/data").toFile())
        .redirectErrorStream(true);
  }
}
