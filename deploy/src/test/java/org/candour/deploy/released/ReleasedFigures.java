package org.candour.deploy.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.summary.CaseSummariser;

/**
 * Checks that upgrading changes no stored case's deadlines or figures. A release's backup holds
 * what that release worked out for each case: its open deadlines, and the summary from which every
 * figure and exception is counted. This works them out again from the journal, as at the same time.
 */
final class ReleasedFigures {
  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .addModule(new Jdk8Module())
          .addModule(new JavaTimeModule())
          .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
          .build();

  /**
   * The cases in the sample of 1.2.0 that 1.3.0 changed on purpose. One has an agency that was
   * asked after its due date, and the other took its name from a phase.
   */
  private static final Map<Release, Set<String>> CHANGED =
      Map.of(Release.JANUARY_4, Set.of("KE-2027-0002", "DU-2027-0003"));

  private final Instant made;
  private final List<JsonNode> cases;
  private final List<JsonNode> deadlines;
  private final List<JsonNode> summaries;
  private final List<String> differences = new ArrayList<>();
  private int deadlinesCompared;
  private int reviewsCompared;

  ReleasedFigures(Release release) throws IOException {
    Set<String> changed = CHANGED.getOrDefault(release, Set.of());
    made = release.endOfDay();
    cases =
        rows(release, "review_case").stream()
            .filter(row -> !changed.contains(row.get("reference").asText()))
            .toList();
    deadlines = rows(release, "due");
    summaries = rows(release, "case_summary");
  }

  private static List<JsonNode> rows(Release release, String table) throws IOException {
    try (InputStream lines =
        new GZIPInputStream(
            Files.newInputStream(release.folder().resolve("backup/rows/" + table + ".jsonl.gz")))) {
      return JSON.readerFor(JsonNode.class).<JsonNode>readValues(lines).readAll();
    }
  }

  void assertUnchangedIn(Store store) throws IOException {
    ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
    for (JsonNode row : cases) {
      PartnershipId partnership = new PartnershipId(row.get("partnership").asText());
      Instant at = instant(row.get("updated_at"));
      CaseFile file =
          store.inTransaction(
              tx ->
                  new PartnershipData(partnership, tx, cache, at)
                      .cases()
                      .file(row.get("id").asText()));
      compareDeadlines(row, Engine.assess(file, at, at));
      compareFigures(row, file);
    }
    assertThat(differences).isEmpty();
    assertThat(List.of(deadlinesCompared, reviewsCompared)).allMatch(count -> count > 20);
  }

  private static Instant instant(JsonNode stored) {
    return Instant.parse(stored.asText().replace(' ', 'T') + "Z");
  }

  private static List<JsonNode> about(JsonNode inCase, List<JsonNode> rows) {
    return rows.stream()
        .filter(row -> row.get("partnership").equals(inCase.get("partnership")))
        .filter(row -> row.get("subject").equals(inCase.get("id")))
        .toList();
  }

  private void compareDeadlines(JsonNode row, Assessment assessment) {
    List<String> released =
        about(row, deadlines).stream()
            .filter(due -> !due.get("step").asText().equals(JournalWriter.LOOK))
            .map(
                due ->
                    String.join(
                        " ",
                        due.get("review").asText(),
                        due.get("step").asText(),
                        due.get("rule").asText(),
                        due.get("owes").asText(),
                        instant(due.get("due_at")).toString()))
            .sorted()
            .toList();
    List<String> current =
        assessment.open().stream()
            .filter(due -> due.dueBefore().isPresent())
            .map(
                due ->
                    String.join(
                        " ",
                        due.review().equals(ReviewType.OF_CASE) ? "" : due.review(),
                        due.step(),
                        due.rule().id().value(),
                        due.responsibleParty(),
                        due.dueBefore().orElseThrow().toString()))
            .sorted()
            .toList();
    deadlinesCompared += released.size();
    if (!released.equals(current)) {
      differences.add(row.get("reference").asText() + " was due " + released + ", now " + current);
    }
  }

  private void compareFigures(JsonNode row, CaseFile file) throws IOException {
    for (JsonNode summary : about(row, summaries)) {
      JsonNode stored = JSON.readTree(summary.at("/content/text").asText());
      JsonNode released = stored.get("reviews");
      Instant at = lastValid(stored);
      CaseSummariser summariser = new CaseSummariser(file, Engine.assess(file, at, at));
      JsonNode current =
          JSON.readTree(
              JSON.writeValueAsString(summariser.summarise(row.get("id").asText()).reviews()));
      reviewsCompared += released.size();
      compare(released, current, row.get("reference").asText());
    }
  }

  /** A summary holds until its next deadline passes. */
  private Instant lastValid(JsonNode summary) {
    JsonNode expires = summary.get("expires");
    return expires.isNull()
        ? made
        : Collections.min(List.of(made, Instant.ofEpochSecond(expires.asLong() - 1)));
  }

  /** A summary may have gained components. Sets were stored as lists of words, in no order. */
  private void compare(JsonNode released, JsonNode current, String at) {
    if (released.isObject()) {
      released
          .properties()
          .forEach(
              part ->
                  compare(part.getValue(), current.path(part.getKey()), at + "/" + part.getKey()));
    } else if (released.path(0).isObject() && released.size() == current.size()) {
      for (int index = 0; index < released.size(); index++) {
        compare(released.get(index), current.get(index), at + "/" + index);
      }
    } else if (released.path(0).isTextual()
        ? !sorted(released).equals(sorted(current))
        : !released.equals(current)) {
      differences.add(at + " was " + released + ", now " + current);
    }
  }

  private static List<String> sorted(JsonNode words) {
    return ExpectedData.texts(words).stream().sorted().toList();
  }
}
