package org.candour.deploy.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Settings for backups and for the commands that read or replace what they hold. */
public final class BackupSettings {
  public static final String KEEP_DAYS = "candour.backup.keep-days";

  private static final String FILES = "candour.backup.files";
  private static final String KEY = "candour.backup.key";

  private BackupSettings() {}

  /** Returns the age after which backups are deleted. Empty if they are not deleted by age. */
  public static Optional<Duration> maximumAge(LauncherSettings settings) throws StartupException {
    int days = settings.number(KEEP_DAYS, 0, 0, 36_500);
    return days == 0 ? Optional.empty() : Optional.of(Duration.ofDays(days));
  }

  /**
   * Returns whether a backup needs a copy of the sign-in server's database too. The script that
   * makes that copy then records the {@link LastBackup}.
   */
  public static boolean isPaired(LauncherSettings settings) throws StartupException {
    return settings.flag("candour.backup.paired", false);
  }

  /** Validates and returns what a backup does with the bucket's files: copy or verify. */
  public static String files(LauncherSettings settings) throws StartupException {
    return settings.matching(FILES, "copy|verify", "copy or verify").orElse("copy");
  }

  /**
   * Returns, by name, the settings that locate what the service stores outside its database: keys,
   * tree heads and bucket. Paths that are not set have their defaults in this data directory.
   */
  public static Map<String, String> storage(LauncherSettings settings, Path home)
      throws StartupException {
    Map<String, String> storage = new HashMap<>(FileSettings.bucket(settings));
    storage.put(FILES, files(settings));
    settings.find(KEY).ifPresent(path -> storage.put(KEY, path));
    storage.put("candour.files.key", FileSettings.keyPath(settings, home).toString());
    storage.put("candour.heads.folder", TreeHeadSettings.folder(settings, home).toString());
    storage.put("candour.heads.key", TreeHeadSettings.keyPath(settings, home).toString());
    return Map.copyOf(storage);
  }
}
