package org.candour.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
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

  @Test
  void is_backed_up_before_migration_and_restores_unchanged_elsewhere() throws Exception {
    Map<String, String> before;
    try (DataDirectory taken = DataDirectory.acquire(home);
        TestDatabase database = TestDatabase.onOwnServer(taken)) {
      database.load(Release.DECEMBER_18.dump());
      before = database.checksums();
    }
    InstallationFixture.copy(Release.DECEMBER_18.heads(), home.resolve("heads"));

    Path backups = home.resolve("backups");
    Files.writeString(backups, "a file where the folder would be");
    StartupException refused = assertThrows(StartupException.class, this::start);
    assertTrue(refused.getMessage().contains("Free disk space in " + backups.toRealPath()));
    Files.delete(backups);
    assertEquals(before, checksums(home), "nothing was changed");

    start();
    start();
    Path saved = UpgradeTest.onlyBackup(backups);
    assertTrue(Files.readString(saved.resolve("backup.json")).contains("\"schema\":9"));
    assertThat(checksums(home)).hasSizeGreaterThan(before.size());

    Path other = folder.resolve("other");
    CommandRun.of(
            other,
            Map.of(),
            "restore",
            saved.toString(),
            home.resolve("keys").toString(),
            "as-it-was")
        .expect(0);
    assertEquals(before, checksums(other));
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
