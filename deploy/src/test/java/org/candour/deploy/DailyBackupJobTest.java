package org.candour.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The installation has no {@code candour.jar}, so any backup that the job attempts fails. */
@DisplayName("The daily backup")
class DailyBackupJobTest {
  private static final LocalDate MONDAY = LocalDate.of(2026, 1, 12);

  @TempDir private Path home;

  static LauncherSettings retaining(String number) {
    return new LauncherSettings(new Properties(), Map.of("CANDOUR_BACKUPS_KEPT", number));
  }

  /** Creates what the job takes for a complete backup, and returns its manifest. */
  static Path completeBackup(Path home, String name) throws IOException {
    Path folder = Files.createDirectories(home.resolve("backups").resolve(name));
    return Files.writeString(folder.resolve("manifest.txt"), name);
  }

  @Test
  void is_made_once_a_day() throws Exception {
    Path manifest = completeBackup(home, "2026-01-12");

    backUp();

    assertThat(manifest).hasContent("2026-01-12");
  }

  @Test
  void discards_an_interrupted_attempt_and_keeps_all_earlier_backups_if_it_fails()
      throws Exception {
    completeBackup(home, "2026-01-10");
    completeBackup(home, "2026-01-11");
    Files.delete(completeBackup(home, "2026-01-12"));

    backUp();

    assertThat(home.resolve("backups").toFile().list()).containsOnly("2026-01-10", "2026-01-11");
  }

  @Test
  void retains_the_newest_complete_backups_and_those_of_other_kinds() throws IOException {
    for (String name : List.of("2025-12-30", "2025-12-31", "2026-01-01", "before-upgrade-1")) {
      completeBackup(home, name);
    }
    Files.delete(completeBackup(home, "2026-01-02"));

    new BackupRetention(home.resolve("backups"), "[0-9-]+").retainNewest(2);

    assertThat(home.resolve("backups").toFile().list())
        .containsOnly("2025-12-31", "2026-01-01", "before-upgrade-1");
  }

  @Test
  void refuses_an_invalid_retention_count() throws StartupException {
    assertThat(DailyBackupJob.kept(retaining("0"))).isZero();
    assertThatThrownBy(() -> DailyBackupJob.kept(retaining("a few")))
        .isInstanceOf(StartupException.class);
  }

  @Test
  void is_limited_by_age_alone_unless_a_count_is_set_too() throws StartupException {
    Properties age = new Properties();
    age.setProperty("candour.backup.keep-days", "30");
    assertThat(DailyBackupJob.kept(new LauncherSettings(age, Map.of()))).isGreaterThan(30);
    assertThat(DailyBackupJob.kept(new LauncherSettings(age, Map.of("CANDOUR_BACKUPS_KEPT", "5"))))
        .isEqualTo(5);
  }

  private void backUp() throws Exception {
    try (DailyBackupJob job = new DailyBackupJob(retaining("1"), new Installation(home), home)) {
      job.backUpFor(MONDAY);
    }
  }
}
