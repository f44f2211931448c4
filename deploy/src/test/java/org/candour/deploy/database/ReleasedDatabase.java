package org.candour.deploy.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** A snapshot of the database as the release of 18 December 2026 left it. */
public final class ReleasedDatabase {
  /** The directory of the snapshot and its signed tree heads. */
  public static final Path FOLDER = Path.of("src/test/resources/released/2026-12-18");

  private ReleasedDatabase() {}

  /**
   * Loads the snapshot as an operator would, with the database's own client, because the file
   * contains binary data.
   */
  public static void load(DatabaseLogin owner) throws IOException, InterruptedException {
    load(owner, FOLDER);
  }

  /** The same for the database of the release in this folder. */
  public static void load(DatabaseLogin owner, Path folder)
      throws IOException, InterruptedException {
    URI address = URI.create(owner.url().substring("jdbc:".length()));
    ProcessBuilder client =
        new ProcessBuilder(
                TestDataDirectories.PROGRAMS.resolve("bin/mariadb").toString(),
                "--no-defaults",
                "--protocol=tcp",
                "--skip-ssl",
                "--host=" + address.getHost(),
                "--port=" + address.getPort(),
                "--user=" + owner.user(),
                address.getPath().substring(1))
            .redirectOutput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    client.environment().put("MYSQL_PWD", owner.password());
    Process loading = client.start();
    try (InputStream dump =
            new GZIPInputStream(Files.newInputStream(folder.resolve("database.sql.gz")));
        OutputStream to = loading.getOutputStream()) {
      dump.transferTo(to);
    }
    assertEquals(0, loading.waitFor());
  }
}
