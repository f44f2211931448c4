package org.candour.application.reporting.board;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Viewpoint;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.document.chart.Chart;
import org.candour.document.chart.DotPlot;
import org.candour.document.chart.LegendEntry;
import org.candour.document.chart.StackedBars;
import org.candour.document.chart.Tone;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.ReportPeriod;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.ReviewSummary;

/**
 * Charts the reviews that completed the work under their first time limit in a year, or ran past
 * it.
 */
record TimelinessChart(Viewpoint viewpoint, ReportPeriod year, WorkingCalendar calendar) {

  private static final List<String> RESULTS = List.of("On time", "Late");

  Chart chart() {
    String topic = "Timeliness in " + year.label();
    List<ReviewSummary> reviews = viewpoint.reviews();
    List<CountedRow> all =
        CountedRow.dated(
            reviews, year, review -> review.limitMeasuredOn(viewpoint.summaries().day()));
    List<CountedRow> unlimited =
        CountedRow.dated(
            reviews, year, review -> review.decided().filter(day -> review.limit().isEmpty()));
    String leftOut = leftOut(unlimited, "decision", " without a time limit");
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
    String people =
        counts.get(0).withheld()
            ? ""
            : own.counting().people(met, "counted here").map(text -> text + " ").orElse("");
    String note = (people + (leftOut + " " + own.note()).strip()).strip();
    if (met.isEmpty() || counts.get(0).withheld()) {
      return Chart.empty(
          topic, "The number on time is withheld, because it could reveal a single review", note);
    }
    String headline =
        counts.get(0).text()
            + " of "
            + Plural.count(met.size(), "review")
            + " met the first time limit"
            + own.qualifier();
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

  private String leftOut(List<CountedRow> rows, String noun, String qualifier) {
    return rows.isEmpty()
        ? ""
        : " Not counted: " + viewpoint.counting(rows).count(rows).withNoun(noun) + qualifier + ".";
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
                    ? Sentence.capitalise(units.get(0)) + "s taken"
                    : "Time taken, in the units of each limit")),
        List.of("Review", "Time taken", "Its limit", "Result"),
        met.stream().map(this::cells).toList(),
        ("Each mark is one review. "
                + (met.stream().anyMatch(row -> limit(row).met().isEmpty())
                    ? "A review that is still open after its limit counts as late. "
                    : "")
                + note)
            .strip());
  }

  private List<String> cells(CountedRow row) {
    FirstLimit limit = limit(row);
    return List.of(
        viewpoint.summaries().forDisplay(row.review()).reference(),
        Plural.count(used(row), unitOf(limit)) + (limit.met().isEmpty() ? " so far" : ""),
        Plural.count(limit.length(), unitOf(limit)),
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
    return limit(row).usedBy(viewpoint.summaries().day(), calendar);
  }

  private static boolean isLate(CountedRow row) {
    return !limit(row).onTime().orElse(false);
  }
}
