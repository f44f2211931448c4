package org.candour.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.database.TestDatabase;
import org.candour.deploy.launch.CommandRun;
import org.candour.deploy.released.Release;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs without the application server, because startup performs this bootstrap first. */
@DisplayName("The data of an earlier release")
@Tag("long")
class UpgradeIT {
  private final Path folder = Path.of("target/it", "upgrade-" + UUID.randomUUID());
  private final Path home = folder.resolve("home");
  private final Installation installation =
      Installation.in(Path.of(System.getProperty("candour.test.dist")));

  UpgradeIT() throws StartupException {}

  /** {@link UpgradeTest} upgrades the first release. This takes the newest that has to migrate. */
  @Test
  void is_backed_up_before_migration_and_restores_elsewhere() throws Exception {
    Release release = newestToMigrate();
    release.copyKey("files.key", home.resolve("keys"));
    Map<String, String> before;
    try (DataDirectory taken = DataDirectory.acquire(home);
        TestDatabase database = TestDatabase.onOwnServer(taken)) {
      database.load(release.dump());
      before = database.checksums();
    }
    InstallationFixture.copy(release.heads(), home.resolve("heads"));

    Path backups = home.resolve("backups");
    Files.writeString(backups, "a file where the folder would be");
    StartupException refused = assertThrows(StartupException.class, this::start);
    assertTrue(refused.getMessage().contains("Free disk space in " + backups.toRealPath()));
    Files.delete(backups);
    assertEquals(before, checksums(home), "nothing was changed");

    start();
    start();
    Path saved = UpgradeTest.onlyBackup(backups);
    assertThat(saved.resolve("backup.json"))
        .content()
        .contains("\"schema\":" + release.schema() + ",");
    assertThat(checksums(home)).as("migrated").isNotEqualTo(before);

    Path other = folder.resolve("other");
    CommandRun.of(
            other,
            Map.of(),
            "restore",
            saved.toString(),
            home.resolve("keys").toString(),
            "as-it-was")
        .expect(0);
    Map<String, String> rolledBack = checksums(other);
    // A restore records itself, in a schema that has this table.
    List.of(before, rolledBack).forEach(tables -> tables.remove("restored"));
    assertThat(rolledBack).containsExactlyInAnyOrderEntriesOf(before);
  }

  private static Release newestToMigrate() throws IOException {
    Release newest = Release.DECEMBER_18;
    for (Release release : Release.values()) {
      if (!release.laterMigrations().isEmpty()) {
        newest = release;
      }
    }
    return newest;
  }

  private void start() throws StartupException {
    Properties properties = new Properties();
    properties.setProperty("candour.home", home.toString());
    Bootstrap.prepare(new LauncherSettings(properties, Map.of()), installation).close();
  }

  private static Map<String, String> checksums(Path home) throws Exception {
    try (DataDirectory taken = DataDirectory.acquire(home);
        TestDatabase database = TestDatabase.onOwnServer(taken)) {
      return database.checksums();
    }
  }
}
