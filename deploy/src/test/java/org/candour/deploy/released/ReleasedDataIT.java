package org.candour.deploy.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.candour.deploy.database.EmbeddedDatabase;
import org.candour.deploy.database.ReleasedDatabase;
import org.candour.deploy.launch.JavaCommand;
import org.candour.deploy.settings.DataDirectory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Each test brings the data in as an operator would, then reads all of it through the API. */
@DisplayName("The data of the release of 26 December 2026")
class ReleasedDataIT {
  private static final Path RELEASE = Path.of("src/test/resources/released/2026-12-26");
  private static final Path DIST = Path.of(System.getProperty("candour.test.dist"));

  private final Path home = Path.of("target/it", "released-" + UUID.randomUUID());

  @Test
  void opens_whole_from_its_database_and_keeps_its_policies() throws Exception {
    try (DataDirectory taken = DataDirectory.acquire(home);
        EmbeddedDatabase database = EmbeddedDatabase.start(DIST.resolve("mariadb"), taken)) {
      ReleasedDatabase.load(database.owner(), RELEASE);
    }
    Path heads = Files.createDirectories(home.resolve("heads"));
    try (Stream<Path> files = Files.list(RELEASE.resolve("heads"))) {
      for (Path file : files.toList()) {
        Files.copy(file, heads.resolve(file.getFileName()));
      }
    }
    Path key = Files.createDirectories(home.resolve("keys")).resolve("files.key");
    Files.copy(RELEASE.resolve("files.key"), key);
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));

    try (ReleasedService service = new ReleasedService(home)) {
      ExpectedData.verify(RELEASE, service, partnership -> true);
      verifyUpdateIsOnlyOffered(service);
    }
    run("verify");
  }

  @Test
  void opens_whole_from_its_backup() throws Exception {
    run("restore", RELEASE.resolve("backup").toString(), RELEASE.toString());

    try (ReleasedService service = new ReleasedService(home)) {
      ExpectedData.verify(RELEASE, service, partnership -> true);
    }
  }

  @Test
  void opens_whole_from_an_exported_partnership() throws Exception {
    run("import", RELEASE.resolve("mk-together.zip").toString());

    try (ReleasedService service = new ReleasedService(home)) {
      ExpectedData.verify(RELEASE, service, "mk-together"::equals);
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

  private void run(String... arguments) throws IOException, InterruptedException {
    List<String> command = JavaCommand.candour(home, List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
