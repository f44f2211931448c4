package org.candour.deploy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Reads the product's source, and refuses a second rule for when work is late. */
@DisplayName("One rule says whether work is late")
class OneLatenessRuleTest {

  private static final String PRESENT = "\\b(?:now|today|about)\\b(?:\\(\\))?";
  private static final Pattern WITH_PRESENT =
      Pattern.compile(
          PRESENT
              + "\\s*(?:\\.|::)is(?:Before|After)|\\.is(?:Before|After)\\(\\s*(?:\\w+(?:\\(\\))?\\s*\\.)*"
              + PRESENT
              + "\\)");
  private static final Pattern OF_DUE_DATE =
      Pattern.compile("(?i)due|deadline|\\bby\\b|\\blate\\b|behind|passed");
  private static final Pattern NOT_CODE = Pattern.compile("(?s)/\\*.*?\\*/|\"[^\"\n]*\"|//[^\n]*");

  /** The comparisons that are about something else, by class. */
  private static final Map<String, String> OF_OTHER_DATES =
      Map.of(
          "ClosureService",
          "the start of a closure",
          "ContactLetterBuilder",
          "a day of publication",
          "MeetingBooking",
          "a meeting",
          "MonthCalendar",
          "the days that it draws",
          "OpenMatter",
          "a meeting",
          "SandboxService",
          "how far to move its clock",
          "SchemaMigrationLock",
          "a timeout",
          "WorkListQueries",
          "a meeting");

  @Test
  void only_one_class_compares_a_due_date_with_the_present() throws IOException {
    List<String> found = new ArrayList<>();
    for (String module : List.of("platform-core", "tenant-config", "web", "api", "deploy")) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
        for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
          String name = file.getFileName().toString().replace(".java", "");
          comparisons(Files.readString(file)).forEach(statement -> found.add(name));
        }
      }
    }

    assertThat(found)
        .filteredOn(name -> !name.equals("DueDates"))
        .as("ask Task or DueDates whether the date has passed")
        .containsExactlyInAnyOrderElementsOf(OF_OTHER_DATES.keySet());
  }

  @Test
  void a_comparison_is_found_whichever_way_round_it_is_written() {
    assertThat(
            comparisons(
                """
                boolean one = !request.now().isBefore(row.dueAt());
                boolean two = deadline.isBefore(view.today());
                boolean three = due.filter(today::isAfter).isPresent();
                boolean soon = due.isBefore(now.plus(WEEK));
                boolean held = starts.isBefore(now);
                """))
        .map(statement -> statement.strip().split(" ", -1)[1])
        .containsExactly("one", "two", "three");
  }

  private static List<String> comparisons(String source) {
    if (!source.contains("isBefore") && !source.contains("isAfter")) {
      return List.of();
    }
    return Stream.of(NOT_CODE.matcher(source).replaceAll("").split("[;{}]"))
        .filter(
            statement ->
                OF_DUE_DATE.matcher(statement).find() && WITH_PRESENT.matcher(statement).find())
        .toList();
  }
}
