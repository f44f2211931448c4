package org.candour.deploy.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.candour.deploy.database.TestDatabase;
import org.candour.deploy.launch.CommandRun;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each test brings the data in as an operator would, then reads all of it through the API. */
@DisplayName("The data of an earlier release")
@Tag("long")
class ReleasedDataIT {
  private final Path home = Path.of("target/it", "released-" + UUID.randomUUID());
  private final TestDatabase database = TestDatabase.withoutTables();

  /**
   * The migrated database and the restored backup have the same rows, so one service reads both.
   */
  @ParameterizedTest
  @MethodSource("org.candour.deploy.released.Release#withBackups")
  void opens_whole_from_its_database_and_its_backup(Release release) throws Exception {
    run("restore", release.folder().resolve("backup").toString(), release.folder().toString());
    assertRestoredRowsMatchDatabase(release);
    try (ReleasedService service = new ReleasedService(release, home, database)) {
      ExpectedData.verify(release, service, partnership -> true);
      if (release == Release.DECEMBER_26) {
        verifyUpdateIsOnlyOffered(service);
      }
    }
    run("verify");
  }

  @ParameterizedTest
  @MethodSource("org.candour.deploy.released.Release#withBackups")
  void opens_whole_from_an_exported_partnership(Release release) throws Exception {
    run("import", release.folder().resolve("mk-together.zip").toString());
    try (ReleasedService service = new ReleasedService(release, home, database)) {
      ExpectedData.verify(release, service, "mk-together"::equals);
    }
  }

  @ParameterizedTest
  @MethodSource("org.candour.deploy.released.Release#withEncryption")
  void restores_the_same_rows_from_its_encrypted_backup(Release release) throws Exception {
    Path backup = release.folder().resolve("backup-encrypted");
    runWithBackupKey(release, "restore", backup.toString(), release.folder().toString());
    assertRestoredRowsMatchDatabase(release);
  }

  @ParameterizedTest
  @MethodSource("org.candour.deploy.released.Release#withEncryption")
  void opens_whole_from_an_encrypted_export(Release release) throws Exception {
    runWithBackupKey(release, "import", release.folder().resolve("mk-together.zip.age").toString());
    try (ReleasedService service = new ReleasedService(release, home, database)) {
      ExpectedData.verify(release, service, "mk-together"::equals);
    }
  }

  private void assertRestoredRowsMatchDatabase(Release release) throws Exception {
    try (TestDatabase migrated = release.loadDatabase().migrate()) {
      Map<String, String> tables = migrated.checksums();
      // A restore records itself, and jobs renewed their leases between the backup and the dump.
      tables.keySet().removeAll(Set.of("restored", "lease"));
      assertThat(database.checksums()).containsAllEntriesOf(tables);
    }
  }

  /** Dudley is on bundled version 3, which lacks a question that the newest has. */
  private static void verifyUpdateIsOnlyOffered(ReleasedService service)
      throws IOException, InterruptedException {
    String dudley = "/api/partnerships/dudley";
    String manager = "angela-dunn";
    JsonNode offer = service.readJson(manager, dudley + "/policy/update").path("offer");
    JsonNode draft =
        service.post(manager, dudley + "/drafts", Map.of("bundled", offer.path("bundled")));

    assertThat(offer.path("changes")).isNotEmpty();
    assertThat(draft.path("text").asText()).contains("format-kept:");
    assertThat(draft.path("defects")).isEmpty();
    assertThat(service.readJson(manager, dudley + "/frameworks").findValuesAsText("version"))
        .containsExactly("3");
    assertThat(service.get("marie-lennox", dudley + "/policy/update").statusCode())
        .as("a panel member does not see drafts")
        .isEqualTo(404);
  }

  private void runWithBackupKey(Release release, String... arguments)
      throws IOException, InterruptedException {
    Path key = release.copyKey("backup.key", Path.of(home + "-backup-key"));
    Map<String, String> settings = new HashMap<>(database.settings());
    settings.put("CANDOUR_BACKUP_KEY", key.toAbsolutePath().toString());
    CommandRun.of(home, settings, arguments).expect(0);
  }

  private void run(String... arguments) throws IOException, InterruptedException {
    CommandRun.of(home, database.settings(), arguments).expect(0);
  }
}
