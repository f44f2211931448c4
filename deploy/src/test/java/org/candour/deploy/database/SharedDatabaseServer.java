package org.candour.deploy.database;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.candour.deploy.launch.ProcessScopedResource;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.StartupException;

/** The database server that all tests of a process share. Its commits do not wait for the disk. */
final class SharedDatabaseServer {
  private static final Path HOME = TestDataDirectories.fresh();
  private static final ProcessScopedResource<EmbeddedDatabase> SERVER =
      new ProcessScopedResource<>(SharedDatabaseServer::start);

  private SharedDatabaseServer() {}

  static EmbeddedDatabase get() {
    return SERVER.get();
  }

  static void createSchema(String name) {
    administer(
        "create database %1$s character set utf8mb4; grant all on %1$s.* to %2$s with grant option;"
            .formatted(name, get().owner().user()));
  }

  private static EmbeddedDatabase start() {
    try (DataDirectory home = DataDirectory.acquire(HOME)) {
      EmbeddedDatabase server = EmbeddedDatabase.start(TestMariaDb.PROGRAMS, home);
      administer(
          "set global innodb_flush_log_at_trx_commit = 0, sync_frm = 0, innodb_compression_level = 1,"
              + " innodb_stats_persistent = 0, table_definition_cache = 2000;");
      return server;
    } catch (StartupException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void administer(String sql) {
    ProcessBuilder client =
        MariaDbClient.command("--socket=server.sock", "--user=" + System.getProperty("user.name"))
            .directory(HOME.resolve("database/data").toFile());
    try {
      MariaDbClient.run(client, new ByteArrayInputStream(sql.getBytes(StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
