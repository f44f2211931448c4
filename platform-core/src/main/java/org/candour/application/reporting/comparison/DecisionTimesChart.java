package org.candour.application.reporting.comparison;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.chart.LegendEntry;
import org.candour.document.write.chart.Plot;
import org.candour.document.write.chart.StackedBars;
import org.candour.document.write.chart.Tone;
import org.candour.domain.rule.Sentence;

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
    Map<String, List<PartnershipFigures>> overdue = new LinkedHashMap<>();
    for (PartnershipFigures each : Leaders.of(partnerships, own -> own.words().overdue().size())) {
      overdue
          .computeIfAbsent(each.words().overdueSentence().orElseThrow(), text -> new ArrayList<>())
          .add(each);
    }
    Map<String, List<PartnershipFigures>> late = new LinkedHashMap<>();
    for (Row row : Leaders.of(rows, own -> (double) own.late() / Math.max(1, own.measured()))) {
      share(row)
          .ifPresent(
              share ->
                  late.computeIfAbsent(share, text -> new ArrayList<>()).add(row.partnership()));
    }
    List<String> sentences = new ArrayList<>();
    overdue.forEach((text, tied) -> sentences.add(text + " in " + Leaders.eachOf(tied)));
    late.forEach(
        (text, tied) ->
            sentences.add("In " + Leaders.eachOf(tied) + ", " + Sentence.uncapitalise(text)));
    return sentences.isEmpty() ? "No referral missed its limit" : String.join(". ", sentences);
  }

  /** It is worded among the partnership's other types, so that it cannot be taken for them all. */
  private static Optional<String> share(Row row) {
    return row.partnership().timeliness().stream()
        .filter(share -> share.type().equals(row.type()))
        .findFirst()
        .map(PolicyWords.Share::sentence);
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
        row.type() + (row.overdue() == 0 ? "" : ", " + row.overdue() + " still overdue"),
        List.of(
            new StackedBars.Part(0, onTime, Integer.toString(onTime)),
            new StackedBars.Part(1, row.late(), Integer.toString(row.late()))));
  }
}
