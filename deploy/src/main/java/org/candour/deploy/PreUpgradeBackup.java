package org.candour.deploy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.settings.BackupSettings;
import org.candour.deploy.settings.DiskSpace;
import org.candour.deploy.settings.FileSettings;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * Backs up an earlier release's data before the schema is migrated, because that is the only way to
 * roll back. If the backup fails or fills the disk, nothing is changed.
 *
 * @param home the data directory that holds the backups
 * @param kept how many backups to retain; 0 disables them
 */
record PreUpgradeBackup(LauncherSettings settings, Path home, int kept) {
  static final String KEPT = "candour.backups.before-upgrade";

  private static final int DEFAULT = 3;
  private static final String NAME = "before-upgrade-";
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss", Locale.ROOT);

  /** Reads the settings. Off by default for an external database, which its operator backs up. */
  static PreUpgradeBackup fromSettings(LauncherSettings settings, Path home)
      throws StartupException {
    boolean externalDatabase = settings.find("candour.db.url").isPresent();
    return new PreUpgradeBackup(
        settings, home, settings.number(KEPT, externalDatabase ? 0 : DEFAULT, 0, 99));
  }

  /**
   * Makes the backup and prunes older ones.
   *
   * @param schema the current schema version
   */
  void save(String schema, DatabaseLogin owner, ApplicationTools tools)
      throws StartupException, IOException {
    System.out.println(
        "The database is from an earlier release, at schema version " + schema + ".");
    if (kept == 0) {
      System.out.println(
          "Migrating the schema without a pre-upgrade backup. To roll back,"
              + " restore your own backup.");
      return;
    }
    Path all = home.resolve("backups");
    Path copy = all.resolve(NAME + LocalDateTime.now(ZoneId.systemDefault()).format(MOMENT));
    FileSettings.requireNoKeyChange(FileSettings.keyPath(settings, home));
    int exitCode =
        tools.backUp(
            owner, copy.toString(), BackupCommand.NO_KEYS, BackupSettings.storage(settings, home));
    if (exitCode == BackupCommand.EXIT_FAILURE || new DiskSpace(home).isFull()) {
      BackupRetention.remove(copy);
      throw new StartupException(
          "The pre-upgrade backup failed, so nothing was changed. Free disk space in "
              + all
              + ", or fix the problem reported above. Alternatively, take a backup with the previous release and set "
              + KEPT
              + " to 0.");
    }
    if (exitCode == 0) {
      new BackupRetention(all, NAME + ".*").retainNewest(kept);
    }
  }
}
