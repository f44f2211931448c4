package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.reports.ReportBox;
import org.candour.application.reviews.reports.ReportQuestion;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportView;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The words of a report's author")
class AuthorsWordsTest {
  private static final TenantUser UNIT = user("dudley", "angela-dunn");
  private static final String MARK = "(?s).*by the author.*";
  private static final String OWN = "Zebra";

  @AutoClose private static final DemoFixture demo = DemoFixture.withPeople("dudley");

  private record Printed(String margin, String words) {}

  private static String decided(Map<String, String> atMeeting) {
    ArrayNode lines = JsonNodeFactory.instance.arrayNode();
    DemoFixture.scriptWith(UNIT.partnership(), "Tyler Okoro")
        .valueStream()
        .takeWhile(line -> !line.toString().contains("outside_report"))
        .forEach(line -> lines.add(line.<JsonNode>deepCopy()));
    atMeeting.forEach(lines.findParent("reasons")::put);
    return demo.run(UNIT.partnership(), lines);
  }

  private static String fullyAnswered() {
    return decided(
        Map.of(
            "immediate-action", "Move him today.",
            "improvement-potential", "Homes do not share reports.",
            "national-review", "No. The issues are local.",
            "learning-spread", "Count every episode."));
  }

  private static ReportView report(String reference) {
    return demo.casework.reports().view(UNIT, reference, REVIEW).orElseThrow();
  }

  /** Changes every box that starts with copied words, and returns what was typed in each. */
  private static List<String> change(String reference, ReportView draft, Change change) {
    Stream.Builder<String> typed = Stream.builder();
    ReportView now = report(reference);
    for (ReportSection section : draft.sections()) {
      Map<String, String> copies = new HashMap<>();
      copies.put("", section.boxes().text().asMarkdown());
      for (ReportBox box : section.boxes().others()) {
        copies.put(box.id(), box.recorded());
      }
      for (ReportQuestion question : section.questions()) {
        copies.put(question.id(), question.draft());
      }
      copies.values().removeIf(String::isEmpty);
      if (copies.isEmpty()) {
        continue;
      }
      copies.replaceAll(
          (id, copy) -> {
            String words = OWN + " " + section.id() + " " + id.replace("_", "") + " ends.";
            typed.add(words);
            return change.of(copy, words);
          });
      Optional<String> text = Optional.ofNullable(copies.remove(""));
      var save =
          new ReportCommand.SaveReportSection(
              REVIEW, section.id(), text, now.status().revision(section.id()), copies, true);
      done(demo.casework.reports().execute(UNIT, reference, save, NOW));
    }
    return typed.build().toList();
  }

  private interface Change {
    String of(String copy, String words);
  }

  private static Stream<Printed> printed(String margin, List<Passage> passages) {
    return passages.stream()
        .flatMap(
            passage -> {
              if (passage instanceof Passage.Panel panel) {
                return printed(margin, panel.passages());
              }
              if (passage instanceof Passage.Labelled labelled) {
                return labelled.rows().stream()
                    .flatMap(row -> printed(row.label() + "\n" + row.note(), row.passages()));
              }
              return PlainPassages.texts(passage).map(words -> new Printed(margin, words));
            });
  }

  private static List<Printed> paper(String reference) {
    return printed(
            "", demo.casework.reports().paper(UNIT, reference, REVIEW).orElseThrow().passages())
        .toList();
  }

  private static String text(List<Passage> passages) {
    return passages.stream().flatMap(PlainPassages::texts).collect(Collectors.joining("\n"));
  }

  @Test
  void are_marked_in_every_box_however_they_are_put_among_copied_words() {
    Map<String, Change> changes =
        Map.of(
            "below", (copy, words) -> copy + "\n\n" + words,
            "above", (copy, words) -> words + "\n\n" + copy,
            "on the next line", (copy, words) -> copy + "\n" + words,
            "under a subheading", (copy, words) -> copy + "\n\n## Our view\n" + words,
            "in place", (copy, words) -> words);
    SoftAssertions softly = new SoftAssertions();
    // What the meeting leaves unanswered has a question's box.
    for (String reference : List.of(fullyAnswered(), decided(Map.of()))) {
      ReportView draft = report(reference);
      assertThat(paper(reference)).noneMatch(line -> line.margin().matches(MARK));
      changes.forEach(
          (name, change) -> {
            List<String> typed = change(reference, draft, change);
            List<Printed> paper = paper(reference);
            assertThat(typed).hasSizeGreaterThan(5);
            for (String words : typed) {
              // With no source left in its section, it is plainly the report's own text.
              boolean alone =
                  name.equals("in place")
                      && !words.matches(".*(agenc|statement|local-review).*")
                      && (words.contains("what-happened") || !isFromMeeting(draft, words));
              softly
                  .assertThat(paper.stream().filter(line -> line.words().contains(words)))
                  .as("%s: %s", name, words)
                  .isNotEmpty()
                  .allMatch(line -> line.margin().matches(MARK) != alone);
            }
            if (name.equals("below") || name.equals("above")) {
              softly
                  .assertThat(
                      paper.stream()
                          .filter(line -> line.words().matches("(Thirty-one|The criteria are).*")))
                  .as("%s: the copies", name)
                  .hasSize(2)
                  .noneMatch(line -> line.margin().matches(MARK));
            }
          });
    }
    softly.assertAll();
  }

  private static boolean isFromMeeting(ReportView draft, String words) {
    String drafted = draft.section(words.split(" ", -1)[1]).orElseThrow().draft();
    return Stream.of("Move him today.", "The issues are local.", "Count every episode.")
        .anyMatch(drafted::contains);
  }

  @Test
  void stay_under_the_heading_where_they_were_typed() {
    String reference = fullyAnswered();
    String draft =
        report(reference).section("local-review").orElseThrow().boxes().text().asMarkdown();
    List<UnaryOperator<String>> edits =
        List.of(
            text -> text + "\n\n" + OWN,
            text -> text.replaceFirst("[^\n]*Homes do not share reports.", OWN));
    for (UnaryOperator<String> edit : edits) {
      long revision = report(reference).status().revision("local-review");
      var save =
          new ReportCommand.SaveReportSection(
              REVIEW, "local-review", Optional.of(edit.apply(draft)), revision, Map.of(), true);
      ReportView report = done(demo.casework.reports().execute(UNIT, reference, save, NOW));

      assertThat(text(report.opening().passages()))
          .contains("The criteria are met.")
          .doesNotContain(OWN);
      assertThat(text(report.section("local-review").orElseThrow().passages()))
          .containsSubsequence("Potential to improve safeguarding", "Added by the author", OWN)
          .doesNotContain("?");
    }
  }

  @Test
  void are_marked_in_the_decision_panel_when_they_answer_for_the_meeting() {
    String reference = decided(Map.of());
    var save =
        new ReportCommand.SaveReportSection(
            REVIEW, "national-review", Optional.empty(), 0, Map.of("national-review", OWN), true);
    done(demo.casework.reports().execute(UNIT, reference, save, NOW));

    assertThat(paper(reference).stream().filter(line -> line.words().equals(OWN)))
        .hasSize(2)
        .allMatch(line -> line.margin().matches(MARK));
  }
}
