package org.candour.deploy.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A sample that is edited to suit new code no longer shows what installations hold. */
@DisplayName("The sample of what a release stored")
class ReleasedFilesTest {
  @ParameterizedTest
  @EnumSource
  void is_unchanged(Release release) throws IOException {
    assertThat(Files.readAllLines(release.folder().resolveSibling("hashes.txt")))
        .as("Never change the files in %s", release.folder())
        .contains(release.folder().getFileName() + " " + hashOf(release.folder()));
  }

  /** Hashes the name and content of every file but the README. */
  private static String hashOf(Path folder) throws IOException {
    StringBuilder manifest = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        if (!file.endsWith("README.txt")) {
          String hash = ByteString.of(Files.readAllBytes(file)).sha256().hex();
          manifest.append(hash).append("  ").append(folder.relativize(file)).append('\n');
        }
      }
    }
    return ByteString.utf8(manifest.toString()).sha256().hex();
  }
}
