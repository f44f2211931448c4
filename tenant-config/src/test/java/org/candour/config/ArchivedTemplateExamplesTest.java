package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.candour.config.example.ExampleResult;
import org.candour.config.repair.DraftExampleRunner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Partnerships hold copies of these examples, and cannot publish a change while one fails. */
@Tag("long")
class ArchivedTemplateExamplesTest {
  static List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/main/resources/templates"))) {
      return files.filter(file -> file.getParent().endsWith("archive")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("archives")
  void still_pass(Path archive) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      FrameworkReadResult policy =
          new FrameworkReader().read(Files.readAllBytes(zip.getPath("framework.yaml")));
      Path examples = zip.getPath("examples.yaml");
      DraftExampleRunner runner =
          DraftExampleRunner.of(
              policy.framework().orElseThrow(),
              policy.examples(),
              Files.exists(examples) ? Files.readString(examples) : "");
      assertThat(runner.frameworkErrors()).isEmpty();
      assertThat(runner.failing()).extracting(ExampleResult::summary).isEmpty();
    }
  }
}
