package org.candour.application.reporting.comparison;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.chart.LegendEntry;
import org.candour.document.write.chart.Plot;
import org.candour.document.write.chart.StackedBars;
import org.candour.document.write.chart.Tone;

/** Compares timeliness. Each type of review has its own limit, and so its own row and bar. */
record DecisionTimesChart(String topic, List<PartnershipFigures> partnerships) {
  private static final List<String> COLUMNS =
      List.of(
          "Partnership",
          "Type of review",
          Measure.ON_TIME.label(),
          Measure.LATE.label(),
          "Still overdue at the end",
          "Median calendar days to a decision",
          "Own limit");

  /** One type of review in one partnership. */
  private record Row(PartnershipFigures partnership, String type, PartnershipFigures figures) {
    int late() {
      return figures.count(Measure.LATE);
    }

    int measured() {
      return figures.count(Measure.ON_TIME) + late();
    }

    int overdue() {
      return figures.words().overdue().size();
    }

    List<String> cells() {
      return List.of(
          figures.shortName(),
          type,
          text(measured() - late()),
          text(late()),
          text(overdue()),
          figures.toDecision().text(),
          figures.limit().map(limit -> limit.length() + " " + limit.unit()).orElse("None"));
    }

    private String text(int count) {
      return figures.hasLimit() ? Integer.toString(count) : "Not measured";
    }
  }

  Chart chart() {
    List<Row> rows = new ArrayList<>();
    partnerships.forEach(
        each -> each.byTypeName().forEach((type, own) -> rows.add(new Row(each, type, own))));
    if (rows.stream().allMatch(row -> row.measured() + row.overdue() == 0)) {
      return Chart.empty(topic, "No time limit was met or missed", "");
    }
    return new Chart(
        topic,
        headline(rows),
        Optional.of(plot(rows.stream().filter(row -> row.figures().hasLimit()).toList())),
        COLUMNS,
        rows.stream().map(Row::cells).toList(),
        "A time limit counts when it is met or missed, even if the referral was received earlier.");
  }

  private String headline(List<Row> rows) {
    Optional<String> overdue =
        partnerships.stream()
            .max(Comparator.comparingInt(each -> each.words().overdue().size()))
            .flatMap(
                each ->
                    each.words().overdueSentence().map(text -> text + " in " + each.shortName()));
    Stream<String> late =
        rows.stream()
            .filter(row -> row.late() > 0)
            .max(Comparator.comparingDouble(row -> (double) row.late() / row.measured()))
            .stream()
            .flatMap(row -> sentence(row).stream());
    return Stream.concat(overdue.stream(), late)
        .reduce((first, next) -> first + ". " + next)
        .orElse("No referral missed its limit");
  }

  /** It is worded among the partnership's other types, so that it cannot be taken for them all. */
  private static Optional<String> sentence(Row row) {
    return row.partnership().timeliness().stream()
        .filter(share -> share.type().equals(row.type()))
        .findFirst()
        .map(share -> "In " + row.figures().shortName() + ", " + share.sentence());
  }

  private static Plot plot(List<Row> rows) {
    return new StackedBars(
        List.of(
            new LegendEntry(Measure.ON_TIME.label(), Tone.SKY),
            new LegendEntry(Measure.LATE.label(), Tone.RED)),
        rows.stream().map(DecisionTimesChart::bar).toList(),
        "Share of time limits");
  }

  private static StackedBars.Bar bar(Row row) {
    int onTime = row.measured() - row.late();
    return new StackedBars.Bar(
        row.figures().shortName(),
        row.type(),
        List.of(
            new StackedBars.Part(0, onTime, Integer.toString(onTime)),
            new StackedBars.Part(1, row.late(), Integer.toString(row.late()))));
  }
}
