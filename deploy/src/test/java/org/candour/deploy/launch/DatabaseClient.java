package org.candour.deploy.launch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Runs the bundled database client against a running service through the local socket, as
 * docs/embedded-database.md describes for administrators.
 */
public record DatabaseClient(Path home) {

  /** Executes a statement and returns its output. */
  public String query(String statement) {
    Path programs = Path.of(System.getProperty("candour.test.dist"), "mariadb/bin/mariadb");
    try {
      Process client =
          new ProcessBuilder(
                  programs.toAbsolutePath().toString(),
                  "--no-defaults",
                  "--skip-ssl",
                  "--skip-column-names",
                  "--socket=server.sock",
                  "--user=" + System.getProperty("user.name"),
                  "--execute=" + statement)
              .directory(home.resolve("database/data").toFile())
              .redirectErrorStream(true)
              .start();
      return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
