package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.chart.DotPlot;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.progress.FirstLimit;

/**
 * Charts the reviews that completed the work under their first time limit in a year, or ran past
 * it.
 */
record TimelinessChart(Figures figures, ReviewSummaries reader, WorkingCalendar calendar) {

  private static final List<String> RESULTS =
      List.of(Measure.ON_TIME.label(), Measure.LATE.label());

  Chart chart() {
    String topic = "Timeliness in " + figures.period().label();
    List<CountedRow> measured =
        Stream.of(Measure.ON_TIME, Measure.LATE)
            .flatMap(measure -> figures.rows(measure).stream())
            .sorted(Comparator.comparingInt(this::used))
            .toList();
    String caveat = figures.timelinessCaveat();
    if (measured.isEmpty()) {
      return Chart.empty(
          topic,
          figures.only(review -> review.limit().isEmpty()).count(Measure.DECISIONS) == 0
              ? "No referral was due to be considered"
              : "A time limit is not set for these decisions",
          caveat);
    }
    String leftOut = caveat.isEmpty() ? "" : " " + caveat;
    String people =
        CountedRow.people(measured, "counted here")
            .filter(text -> measured.stream().map(CountedRow::review).allMatch(reader::canSee))
            .map(" "::concat)
            .orElse("");
    return dots(
        topic,
        figures.count(Measure.ON_TIME)
            + " of "
            + Plural.count(measured.size(), "referral")
            + Plural.choose(measured.size(), " was", " were")
            + " considered on time",
        measured,
        Measure.ON_TIME.definition() + " " + Measure.LATE.explanation() + leftOut + people);
  }

  /** Each type of review has its own lane, unless they all have the same limit. */
  private Chart dots(String topic, String headline, List<CountedRow> met, String note) {
    Map<List<String>, List<CountedRow>> byType =
        met.stream()
            .collect(
                Collectors.groupingBy(
                    row -> List.of(row.review().typeName(), unitOf(limit(row))),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<String> units = met.stream().map(row -> unitOf(limit(row))).distinct().toList();
    boolean oneLimit =
        units.size() == 1
            && byType.values().stream().map(TimelinessChart::usualLength).distinct().count() == 1;
    List<DotPlot.Lane> lanes =
        oneLimit
            ? List.of(lane("", met))
            : byType.values().stream()
                .map(rows -> lane(rows.get(0).review().typeName(), rows))
                .toList();
    return new Chart(
        topic,
        headline,
        Optional.of(
            new DotPlot(
                lanes,
                units.size() == 1
                    ? Sentence.capitalise(units.get(0))
                        + (units.contains("month") ? "s taken, rounded up" : "s taken")
                    : "Time taken, in the units of each limit")),
        List.of("Review", "Time taken", "Its limit", "Result"),
        met.stream().map(this::cells).toList(),
        note + " Each mark is one review.");
  }

  private List<String> cells(CountedRow row) {
    FirstLimit limit = limit(row);
    return List.of(
        reader.canSee(row.review())
            ? reader.forDisplay(row.review()).reference()
            : "A review that you cannot open",
        limit.usedText(lastDay(row), calendar)
            + (limit.met().isEmpty() && row.review().isRunning() ? " so far" : ""),
        limit.lengthText(),
        RESULTS.get(isLate(row) ? 1 : 0));
  }

  /** No line is drawn unless most of the reviews have the same limit. */
  private DotPlot.Lane lane(String label, List<CountedRow> rows) {
    int length = usualLength(rows);
    String unit = unitOf(limit(rows.get(0)));
    boolean shared =
        2 * rows.stream().filter(row -> limit(row).length() == length).count() > rows.size();
    return new DotPlot.Lane(
        label,
        "",
        shared ? OptionalInt.of(length) : OptionalInt.empty(),
        shared ? "Limit: " + Plural.count(length, unit) : "Limits vary (" + unit + "s)",
        rows.stream().map(row -> new DotPlot.Dot(used(row), isLate(row))).toList());
  }

  /** An extension lengthens one review's limit, so the line is drawn at the most common one. */
  private static int usualLength(List<CountedRow> rows) {
    Map<Integer, Long> lengths =
        rows.stream()
            .collect(
                Collectors.groupingBy(
                    row -> limit(row).length(), TreeMap::new, Collectors.counting()));
    return Collections.max(lengths.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  static String unitOf(FirstLimit limit) {
    return limit.unit().name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private static FirstLimit limit(CountedRow row) {
    return row.review().limit().orElseThrow();
  }

  private int used(CountedRow row) {
    return limit(row).usedBy(lastDay(row), calendar);
  }

  private LocalDate lastDay(CountedRow row) {
    return row.review().ended().orElse(figures.day());
  }

  private static boolean isLate(CountedRow row) {
    return !limit(row).onTime().orElse(false);
  }
}
