package org.candour.deploy.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The data directory holds what must survive a restart")
class DataDirectoryTest {
  private static final Path HOMES = Path.of("target/test-homes");

  @Test
  void below_the_folder_for_temporary_files_it_is_refused(@TempDir Path temporary) {
    assertTrue(refusal(temporary.resolve("home")).contains("temporary directory"));
  }

  @Test
  void a_link_that_leads_there_is_refused_too(@TempDir Path temporary) throws IOException {
    Files.createDirectories(HOMES);
    Path link = HOMES.resolve("link-to-temporary");
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, temporary);
    assertTrue(refusal(link).contains("temporary directory"));
  }

  @Test
  void a_plain_file_is_refused_with_the_reason_and_the_setting() throws IOException {
    Path file = Files.writeString(Files.createDirectories(HOMES).resolve("plain-file"), "");
    String refusal = refusal(file);
    assertTrue(refusal.contains("is a file, not a directory. Set candour.home"), refusal);
  }

  @Test
  void two_services_cannot_lock_it_at_once() throws StartupException {
    Path folder = HOMES.resolve("held");
    try (DataDirectory held = DataDirectory.acquire(folder)) {
      assertTrue(refusal(held.folder()).contains("already running"));
    }
    DataDirectory.acquire(folder).close();
  }

  @Test
  void other_local_users_cannot_read_it() throws StartupException, IOException {
    try (DataDirectory home = DataDirectory.acquire(HOMES.resolve("private"))) {
      assertEquals(
          "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(home.folder())));
    }
  }

  private static String refusal(Path folder) {
    return String.valueOf(
        assertThrows(StartupException.class, () -> DataDirectory.acquire(folder)).getMessage());
  }
}
