package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Partnerships started from these texts, and an update is merged against the text that a policy
 * started from. So a released edition stays byte for byte, in its directory or in its archive.
 */
@DisplayName("A released framework or template")
class ReleasedPoliciesTest {
  private static final Path BUNDLED = Path.of("src/main/resources");

  record ReleasedFile(Path directory, int edition, String name, String sha256) {
    static ReleasedFile parse(String line) {
      String[] fields = line.split(" ", -1);
      return new ReleasedFile(
          BUNDLED.resolve(fields[0]), Integer.parseInt(fields[1]), fields[2], fields[3]);
    }

    Path archive(int number) {
      return directory.resolve("archive/" + number + ".zip");
    }

    byte[] read() throws IOException {
      if (!Files.exists(archive(edition))) {
        return Files.readAllBytes(directory.resolve(name));
      }
      try (FileSystem zip = FileSystems.newFileSystem(archive(edition))) {
        return Files.readAllBytes(zip.getPath(name));
      }
    }
  }

  static Stream<ReleasedFile> files() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("src/test/resources/register/released.txt"));
    return lines.stream().filter(line -> !line.startsWith("#")).map(ReleasedFile::parse);
  }

  @ParameterizedTest
  @MethodSource("files")
  void is_unchanged(ReleasedFile file) throws IOException {
    assertThat(ByteString.of(file.read()).sha256().hex())
        .as("Put the released files in %s before you edit them", file.archive(file.edition()))
        .isEqualTo(file.sha256());
  }

  @Test
  void is_the_only_kind_that_is_archived() throws IOException {
    try (Stream<Path> bundled = Files.walk(BUNDLED)) {
      assertThat(bundled.filter(path -> path.toString().endsWith(".zip")))
          .as("Edit the unreleased edition instead of adding another")
          .isNotEmpty()
          .isSubsetOf(files().map(file -> file.archive(file.edition())).toList());
    }
  }
}
