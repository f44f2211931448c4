package org.candour.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.candour.deploy.launch.SharedService;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Runs alongside a running service, connecting to its database through the local socket. */
@DisplayName("The embedded database is backed up each day")
class DailyBackupJobIT {
  private static final LocalDate MONDAY = LocalDate.of(2026, 1, 12);

  private static LauncherSettings retaining(String number) {
    return new LauncherSettings(new Properties(), Map.of("CANDOUR_BACKUPS_KEPT", number));
  }

  private static List<String> listBackups(Path backups) throws IOException {
    try (Stream<Path> folders = Files.list(backups)) {
      return folders.map(folder -> folder.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void and_the_last_ones_are_kept() throws Exception {
    Path home = SharedService.get().home();
    Path backups = home.resolve("backups");
    Path cutOff = Files.createDirectories(backups.resolve("2026-01-13/rows"));
    Installation installation = Installation.in(Path.of(System.getProperty("candour.test.dist")));
    try (DailyBackupJob daily = new DailyBackupJob(retaining("2"), installation, home)) {
      daily.backUpFor(MONDAY);
      assertEquals(List.of("2026-01-12"), listBackups(backups), "what was cut off is no backup");
      assertTrue(Files.notExists(cutOff));
      Path manifest = backups.resolve("2026-01-12/manifest.txt");
      String before = Files.readString(manifest);
      daily.backUpFor(MONDAY);
      assertEquals(before, Files.readString(manifest), "once a day");
      daily.backUpFor(MONDAY.plusDays(1));
      daily.backUpFor(MONDAY.plusDays(2));
      assertEquals(List.of("2026-01-13", "2026-01-14"), listBackups(backups));
    }
  }

  @Test
  void and_an_invalid_retention_count_is_refused() throws Exception {
    assertEquals(0, DailyBackupJob.kept(retaining("0")));
    assertThrows(StartupException.class, () -> DailyBackupJob.kept(retaining("a few")));
  }
}
