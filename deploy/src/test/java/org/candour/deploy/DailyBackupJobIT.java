package org.candour.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.LocalDate;
import org.candour.deploy.launch.SharedService;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs alongside a running service, connecting to its database through the local socket. */
@Tag("http")
@DisplayName("The embedded database is backed up each day")
@Tag("long")
class DailyBackupJobIT {
  @Test
  void and_the_last_ones_are_kept() throws Exception {
    Path home = SharedService.get().home();
    // later than any backup that the service makes by itself, which goes by the system clock
    Path oldest = DailyBackupJobTest.completeBackup(home, "2999-01-10");
    Path previous = DailyBackupJobTest.completeBackup(home, "2999-01-11");
    Installation installation = Installation.in(Path.of(System.getProperty("candour.test.dist")));

    try (DailyBackupJob daily =
        new DailyBackupJob(DailyBackupJobTest.retaining("2"), installation, home)) {
      daily.backUpFor(LocalDate.of(2999, 1, 12));
    }

    assertThat(home.resolve("backups/2999-01-12/manifest.txt")).content().contains("journal_entry");
    assertThat(previous).exists();
    assertThat(oldest.getParent()).doesNotExist();
  }
}
