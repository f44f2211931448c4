package org.candour.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.database.TestDatabase;
import org.candour.deploy.released.Release;
import org.candour.deploy.settings.BackupSettings;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.tools.ApplicationEntryPoint;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls the tools behind {@code migrate}, {@code backup}, {@code verify} and {@code restore}. */
@Tag("database")
@DisplayName("An upgrade")
class UpgradeTest {
  @Test
  void needs_a_backup_which_rolls_every_table_back(@TempDir Path home) throws Exception {
    ApplicationTools tools = new ApplicationEntryPoint();
    LauncherSettings settings = new LauncherSettings(new Properties(), Map.of());
    PreUpgradeBackup backup = PreUpgradeBackup.fromSettings(settings, home);
    Map<String, String> storage = BackupSettings.storage(settings, home);
    Path heads = home.resolve("heads");
    InstallationFixture.copy(Release.DECEMBER_18.heads(), heads);
    try (TestDatabase database = Release.DECEMBER_18.loadDatabase();
        TestDatabase rolledBack = TestDatabase.withoutTables()) {
      Map<String, String> before = database.checksums();
      assertThat(tools.outdatedSchemaVersion(database.owner())).isEqualTo("9");
      assertThatThrownBy(() -> tools.requireMigrated(database.runtime()))
          .hasMessageContaining("candour.jar migrate");

      Path backups = Files.writeString(home.resolve("backups"), "a file where the folder would be");
      assertThatThrownBy(() -> backup.save("9", database.owner(), tools))
          .hasMessageContaining("Free disk space in " + backups);
      Files.delete(backups);
      backup.save("9", database.owner(), tools);

      tools.migrate(database.owner(), database.runtime());
      tools.requireMigrated(database.runtime());
      assertThat(tools.outdatedSchemaVersion(database.owner())).isEmpty();
      assertThat(tools.verifyPartnerships(database.runtime(), List.of("kent"), storage)).isZero();

      int exitCode =
          tools.restore(
              rolledBack.owner(),
              onlyBackup(backups).toString(),
              BackupCommand.NO_KEYS,
              storage,
              Set.of(BackupCommand.AS_IT_WAS));
      assertThat(exitCode).isZero();
      assertThat(rolledBack.checksums()).isEqualTo(before);
      assertThat(tools.outdatedSchemaVersion(rolledBack.owner())).isEqualTo("9");
    }
  }

  static Path onlyBackup(Path backups) throws IOException {
    try (Stream<Path> folders = Files.list(backups)) {
      List<Path> saved = folders.toList();
      assertThat(saved).hasSize(1);
      return saved.get(0);
    }
  }
}
