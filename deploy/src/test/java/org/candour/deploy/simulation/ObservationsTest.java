package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The reading that the invariants compare")
class ObservationsTest {
  private static final Path APPLICATION =
      Path.of("../platform-core/src/main/java/org/candour/application");
  private static final Pattern WRITES_PAPER = Pattern.compile("\\bGeneratedPaper \\w+\\(");

  private static final List<String> READ =
      List.of(
          "Bundle",
          "ChronologyDocuments",
          "ContactLetterBuilder",
          "LetterBuilder",
          "MinutesPaper",
          "ReceivedReturn",
          "ReportPaper",
          "RequestLetter",
          "WordForm");

  /** Papers about a period or an audit, blank templates, and code that only lays out or redacts. */
  private static final List<String> NOT_OF_A_CASE =
      List.of(
          "AuditReport",
          "BoardPaper",
          "Comparison",
          "DocumentTemplate",
          "EvidencePaper",
          "NameRedactor",
          "PeriodReportPaper",
          "ScrutinyReport",
          "SectionedDocument");

  @Test
  void covers_every_kind_of_document() throws IOException {
    List<String> writers = new ArrayList<>();
    try (Stream<Path> files = Files.walk(APPLICATION)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (WRITES_PAPER.matcher(Files.readString(file)).find()) {
          writers.add(file.getFileName().toString().replace(".java", ""));
        }
      }
    }

    assertThat(writers)
        .as("Have Observations read a new document about a case")
        .filteredOn(writer -> !NOT_OF_A_CASE.contains(writer))
        .containsExactlyInAnyOrderElementsOf(READ);
  }
}
