package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.reporting.history.HistoryContents;
import org.candour.config.calendar.BankHolidays;
import org.candour.document.read.table.Cell;
import org.candour.document.read.table.Row;
import org.candour.document.read.table.Sheet;
import org.candour.document.read.table.TableFile;
import org.candour.domain.body.Agency;
import org.candour.domain.framework.Framework;
import org.candour.domain.time.WorkingCalendar;

/** Writes a demo partnership's fictional history as the three tables that it would have kept. */
final class DemoHistoryTables {
  private static final int MONTHS_TO_CHECK = 6;
  private static final String UNCHANGED = "Unchanged";

  private final JsonNode data;
  private final JsonNode record;
  private final String failings;
  private final Framework framework;
  private final WorkingCalendar calendar;
  private final LocalDate today;
  private final LocalDate firstStart;
  private final Random random;
  private final List<List<String>> tracker =
      table(
          "Reference",
          "Title or pseudonym",
          "Type",
          "Referred",
          "Outcome",
          "Decided",
          "Signed off",
          "Published",
          "Ended",
          "Themes");
  private final List<List<String>> findings = table("Review", "Finding", "Good practice", "Themes");
  private final List<List<String>> plan =
      table(
          "Review",
          "Recommendation",
          "Action",
          "Agency",
          "Due",
          "Status",
          "Done",
          "Effect",
          "Checked",
          "Themes");

  /** How often each lesson has been drawn, so that its wordings alternate. */
  private final Map<JsonNode, Integer> drawn = new HashMap<>();

  /**
   * Invents the history. The same partnership always gets the same one.
   *
   * @param own the partnership's part of {@code data}
   * @param today the day of the import
   * @param firstStart the day on which the demo is first seen
   */
  DemoHistoryTables(
      JsonNode data, JsonNode own, Framework framework, LocalDate today, LocalDate firstStart) {
    this.data = data;
    this.record = own.path("record");
    this.failings = own.path("failings").asText();
    this.framework = framework;
    this.calendar = BankHolidays.of(framework.bankHolidays());
    this.today = today;
    this.firstStart = firstStart;
    this.random = new Random(own.path("partnership").asText().hashCode());
    new DemoPastReview.Generator(data, own, framework, today, random)
        .all().stream().filter(review -> review.ended().isBefore(today)).forEach(this::add);
  }

  /** Returns the files in the order in which they must be imported. */
  Map<HistoryContents, TableFile> files() {
    return new EnumMap<>(
        Map.of(
            HistoryContents.REVIEWS, file("Fictional tracker", tracker),
            HistoryContents.FINDINGS, file("Fictional findings", findings),
            HistoryContents.ACTIONS, file("Fictional action plan", plan)));
  }

  private void add(DemoPastReview review) {
    List<JsonNode> lessons = draw("lessons", review, review.signedOff().isPresent() ? 2 : 1);
    JsonNode titles = data.path("titles");
    tracker.add(
        List.of(
            review.reference(),
            titles.get(tracker.size() % titles.size()).asText() + " (fictional)",
            review.type().name(),
            review.received().toString(),
            review.outcome().label(),
            review.decided().toString(),
            text(review.signedOff()),
            text(review.published()),
            review.ended().toString(),
            lessons.stream()
                .map(lesson -> lesson.path("theme").asText())
                .collect(Collectors.joining("; "))));
    for (JsonNode lesson : lessons) {
      int wording = drawn.merge(lesson, 1, Integer::sum) % 2;
      findings.add(
          List.of(
              review.reference(),
              lesson.path("findings").get(wording).asText(),
              "No",
              lesson.path("theme").asText()));
      review
          .signedOff()
          .ifPresent(
              day ->
                  lesson
                      .path("actions")
                      .forEach(action -> addAction(review, lesson, wording, action, day)));
    }
    for (JsonNode good : draw("strengths", review, chance(33) ? 1 : 0)) {
      findings.add(
          List.of(
              review.reference(),
              good.path("finding").asText(),
              "Yes",
              good.path("theme").asText()));
    }
  }

  /** Draws from a list, favouring its start so that some themes keep coming back. */
  private List<JsonNode> draw(String list, DemoPastReview review, int count) {
    List<JsonNode> left =
        data.path(list)
            .valueStream()
            .filter(
                each ->
                    each.path("about")
                        .valueStream()
                        .anyMatch(about -> about.asText().equals(review.about())))
            .collect(Collectors.toCollection(ArrayList::new));
    List<JsonNode> chosen = new ArrayList<>();
    while (chosen.size() < count) {
      int first = random.nextInt(left.size());
      chosen.add(left.remove(chance(50) ? first : Math.min(first, random.nextInt(left.size()))));
    }
    return chosen;
  }

  private void addAction(
      DemoPastReview review, JsonNode lesson, int wording, JsonNode action, LocalDate agreed) {
    LocalDate due = calendar.onOrAfter(agreed.plusMonths(3L + random.nextInt(3)));
    LocalDate finished =
        calendar.onOrAfter(
            chance(percent("late actions"))
                ? due.plusDays(7L + random.nextInt(60))
                : due.minusDays(random.nextInt(30)));
    Optional<LocalDate> done =
        Optional.of(finished)
            .filter(today::isAfter)
            .filter(day -> !chance(percent("undone actions")));
    Optional<LocalDate> checked =
        done.map(day -> calendar.onOrAfter(day.plusMonths(MONTHS_TO_CHECK))).filter(today::isAfter);
    String effect = randomEffect();
    boolean failed =
        finished.isAfter(due)
            || (done.isEmpty() && due.isBefore(firstStart))
            || (checked.isPresent() && effect.equals(UNCHANGED));
    plan.add(
        List.of(
            review.reference(),
            lesson.path("recommendations").get(wording).asText(),
            action.path("action").asText(),
            failed && !failings.isEmpty() ? failings : agencyTagged(action.path("agency").asText()),
            due.toString(),
            done.isPresent() ? "Completed" : "In progress",
            text(done),
            checked.isPresent() ? effect : "",
            text(checked),
            lesson.path("theme").asText()));
  }

  private String agencyTagged(String tag) {
    return framework.localAgencies().stream()
        .filter(agency -> agency.tags().contains(tag))
        .map(Agency::name)
        .findFirst()
        .orElseThrow();
  }

  private int percent(String name) {
    return record.path(name).asInt();
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  private static String text(Optional<LocalDate> day) {
    return day.map(LocalDate::toString).orElse("");
  }

  private static List<List<String>> table(String... headings) {
    return new ArrayList<>(List.of(List.of(headings)));
  }

  private static TableFile file(String name, List<List<String>> table) {
    List<Row> rows =
        IntStream.range(0, table.size())
            .mapToObj(
                i -> new Row(i + 1, table.get(i).stream().map(Cell::of).toList(), false, List.of()))
            .toList();
    return new TableFile(
        List.of(new Sheet(name, false, rows, Set.of(), false, List.of())), 0, List.of());
  }

  private String randomEffect() {
    if (chance(percent("unchanged"))) {
      return UNCHANGED;
    }
    return chance(12) ? "Too early" : "Improved";
  }
}
