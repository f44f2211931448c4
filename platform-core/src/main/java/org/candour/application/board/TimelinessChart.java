package org.candour.application.board;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.application.disclosure.Count;
import org.candour.application.figures.CountedRow;
import org.candour.application.figures.Viewpoint;
import org.candour.document.chart.Chart;
import org.candour.document.chart.DotPlot;
import org.candour.document.chart.LegendEntry;
import org.candour.document.chart.StackedBars;
import org.candour.document.chart.Tone;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.summary.ReviewSummary;

/** Charts the reviews that completed the work under their first time limit in a year. */
record TimelinessChart(Viewpoint viewpoint, ReportPeriod year) {

  private static final List<String> RESULTS = List.of("On time", "Late");

  Chart chart() {
    String topic = "Timeliness in " + year.label();
    List<ReviewSummary> reviews = viewpoint.reviews();
    List<CountedRow> all =
        CountedRow.dated(
            reviews,
            year,
            review -> review.limit().flatMap(FirstLimit::met).map(FirstLimit.Met::day));
    List<CountedRow> unlimited =
        CountedRow.dated(
            reviews, year, review -> review.decided().filter(day -> review.limit().isEmpty()));
    List<CountedRow> waiting =
        CountedRow.dated(
            reviews,
            year,
            review ->
                review
                    .limit()
                    .filter(limit -> review.isRunning() && limit.met().isEmpty())
                    .map(FirstLimit::due)
                    .filter(viewpoint.summaries().day()::isAfter));
    String leftOut =
        leftOut(unlimited, "decision", " without a time limit")
            + leftOut(waiting, "review", " still open after the limit");
    if (all.isEmpty()) {
      return Chart.empty(
          topic,
          unlimited.isEmpty()
              ? "No reviews reached a decision"
              : "A time limit is not set for these decisions",
          leftOut.strip());
    }
    OwnRows own = OwnRows.of(viewpoint, all, "review");
    List<CountedRow> met = CountedRow.matching(all, own::includes);
    List<Count> counts =
        own.counting()
            .breakdown(
                List.of(
                    CountedRow.matching(met, row -> !isLate(row)),
                    CountedRow.matching(met, TimelinessChart::isLate)));
    String note = (leftOut + " " + own.note()).strip();
    if (met.isEmpty() || counts.get(0).withheld()) {
      return Chart.empty(
          topic, "The number on time is withheld, because it could reveal a single review", note);
    }
    String headline =
        counts.get(0).text()
            + " of "
            + Plural.of(met.size(), "review")
            + " met the first time limit";
    if (own.counting().isExact()) {
      return dots(topic, headline, met, note);
    }
    StackedBars bar =
        new StackedBars(
            List.of(
                new LegendEntry(RESULTS.get(0), Tone.BLUE),
                new LegendEntry(RESULTS.get(1), Tone.RED)),
            List.of(
                new StackedBars.Bar(
                    "", "", List.of(counts.get(0).toPart(0), counts.get(1).toPart(1)))),
            StackedBars.Scale.SHARES,
            "");
    return new Chart(
        topic,
        headline,
        Optional.of(bar),
        List.of("Result", "Reviews"),
        List.of(
            List.of(RESULTS.get(0), counts.get(0).text()),
            List.of(RESULTS.get(1), counts.get(1).text())),
        note);
  }

  private String leftOut(List<CountedRow> rows, String noun, String what) {
    return rows.isEmpty()
        ? ""
        : " Not counted: " + Plural.of(viewpoint.counting(rows).count(rows), noun) + what + ".";
  }

  /** Limits in different units cannot share an axis, so only the most common unit is drawn. */
  private static Chart dots(String topic, String headline, List<CountedRow> met, String note) {
    Map<StatutoryClock.Unit, List<CountedRow>> byUnit =
        met.stream()
            .collect(
                Collectors.groupingBy(row -> limit(row).unit(), TreeMap::new, Collectors.toList()));
    List<CountedRow> drawn = Collections.max(byUnit.values(), Comparator.comparingInt(List::size));
    String unit = unitOf(limit(drawn.get(0)));
    Map<String, List<CountedRow>> byType =
        drawn.stream()
            .collect(
                Collectors.groupingBy(
                    row -> row.review().typeName(), TreeMap::new, Collectors.toList()));
    boolean oneLimit =
        byType.values().stream().map(TimelinessChart::usualLength).distinct().count() == 1;
    List<DotPlot.Lane> lanes =
        oneLimit
            ? List.of(lane("", drawn, unit))
            : byType.entrySet().stream()
                .map(type -> lane(type.getKey(), type.getValue(), unit))
                .toList();
    return new Chart(
        topic,
        headline,
        Optional.of(new DotPlot(lanes, Sentence.capitalise(unit) + "s taken")),
        List.of("Review", "Time taken", "Its limit", "Result"),
        met.stream()
            .map(
                row ->
                    List.of(
                        row.review().reference(),
                        Plural.of(used(row), unitOf(limit(row))),
                        Plural.of(limit(row).length(), unitOf(limit(row))),
                        RESULTS.get(isLate(row) ? 1 : 0)))
            .toList(),
        ("Each mark is one review."
                + (drawn.size() < met.size()
                    ? " Those whose limit is not in " + unit + "s are only in the table. "
                    : " ")
                + note)
            .strip());
  }

  private static DotPlot.Lane lane(String label, List<CountedRow> rows, String unit) {
    int length = usualLength(rows);
    return new DotPlot.Lane(
        label,
        "",
        OptionalInt.of(length),
        "Limit: " + Plural.of(length, unit),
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

  private static int used(CountedRow row) {
    return limit(row).met().orElseThrow().used();
  }

  private static boolean isLate(CountedRow row) {
    return !limit(row).onTime().orElseThrow();
  }
}
