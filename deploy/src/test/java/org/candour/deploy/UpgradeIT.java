package org.candour.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.mysql.cj.jdbc.Driver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.database.EmbeddedDatabase;
import org.candour.deploy.database.ReleasedDatabase;
import org.candour.deploy.launch.JavaCommand;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Runs without the application server, because startup performs this bootstrap first. */
@DisplayName("The data of an earlier release")
class UpgradeIT {
  private final Path folder = Path.of("target/it", "upgrade-" + UUID.randomUUID());
  private final Path home = folder.resolve("home");
  private final Installation installation =
      Installation.in(Path.of(System.getProperty("candour.test.dist")));

  UpgradeIT() throws StartupException {}

  @Test
  void is_backed_up_before_migration_and_restores_unchanged_elsewhere() throws Exception {
    Map<String, String> before =
        on(
            home,
            owner -> {
              ReleasedDatabase.load(owner);
              return contents(owner);
            });
    assertEquals("9", before.get("version"));
    copy(ReleasedDatabase.FOLDER.resolve("heads"), home.resolve("heads"));

    Path backups = home.resolve("backups");
    Files.writeString(backups, "a file where the folder would be");
    StartupException refused = assertThrows(StartupException.class, this::start);
    assertTrue(refused.getMessage().contains("Free disk space in " + backups.toRealPath()));
    Files.delete(backups);
    assertEquals(before, on(home, UpgradeIT::contents), "nothing was changed");

    start();
    start();
    List<Path> saved = saved(backups);
    assertEquals(1, saved.size(), "it is saved once");
    assertTrue(Files.readString(saved.get(0).resolve("backup.json")).contains("\"schema\":9"));
    assertTrue(Integer.parseInt(on(home, UpgradeIT::contents).get("version")) > 9);

    Path other = folder.resolve("other");
    restore(other, saved.get(0), home.resolve("keys"));
    assertEquals(before, on(other, UpgradeIT::contents));
  }

  private void start() throws StartupException {
    Properties properties = new Properties();
    properties.setProperty("candour.home", home.toString());
    Bootstrap.prepare(new LauncherSettings(properties, Map.of()), installation).close();
  }

  private static List<Path> saved(Path backups) throws IOException {
    try (Stream<Path> all = Files.list(backups)) {
      return all.filter(path -> path.toString().contains("before-upgrade-")).toList();
    }
  }

  /** Restores with the command that an operator would use to roll back. */
  private void restore(Path home, Path saved, Path keys) throws Exception {
    Process process =
        new ProcessBuilder(
                JavaCommand.candour(
                    home, List.of("restore", saved.toString(), keys.toString(), "as-it-was")))
            .inheritIO()
            .start();
    assertEquals(0, process.waitFor());
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }

  /** Work on the database of a data directory, without migrating its schema. */
  @FunctionalInterface
  private interface Work {
    Map<String, String> with(DatabaseLogin owner) throws Exception;
  }

  private Map<String, String> on(Path home, Work work) throws Exception {
    try (DataDirectory taken = DataDirectory.acquire(home);
        EmbeddedDatabase database = EmbeddedDatabase.start(installation.database(), taken)) {
      return work.with(database.owner());
    }
  }

  /** Returns a checksum of each table and the schema version. */
  private static Map<String, String> contents(DatabaseLogin owner) throws SQLException {
    Map<String, String> contents = new TreeMap<>();
    Properties login = new Properties();
    login.setProperty("user", owner.user());
    login.setProperty("password", owner.password());
    try (Connection connection = new Driver().connect(owner.url(), login);
        Statement statement = connection.createStatement()) {
      List<String> tables = new ArrayList<>();
      try (ResultSet all = statement.executeQuery("show tables")) {
        while (all.next()) {
          tables.add(all.getString(1));
        }
      }
      tables.remove("flyway_schema_history"); // it contains the time of each migration
      for (String table : tables) {
        contents.put(table, first(statement, "checksum table " + table, 2));
      }
      String newest = "select max(cast(version as unsigned)) from flyway_schema_history";
      contents.put("version", first(statement, newest, 1));
    }
    return contents;
  }

  private static String first(Statement statement, String query, int column) throws SQLException {
    try (ResultSet answer = statement.executeQuery(query)) {
      answer.next();
      return answer.getString(column);
    }
  }
}
