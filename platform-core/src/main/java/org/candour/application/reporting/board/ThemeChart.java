package org.candour.application.reporting.board;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.ThemeIndex;
import org.candour.application.reporting.figures.Viewpoint;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.document.chart.BarGrid;
import org.candour.document.chart.Chart;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.ReportPeriod;

/** Charts how many reviews found each of the most common themes, in three years. */
record ThemeChart(ThemeIndex index, Viewpoint viewpoint, ReportPeriod year) {

  private static final String TOPIC = "Themes by year";
  private static final int MAX_THEMES = 6;

  private record Line(String theme, List<Count> counts) {
    long latest() {
      return counts.get(counts.size() - 1).value().orElse(0);
    }

    long total() {
      return counts.stream().mapToLong(count -> count.value().orElse(0)).sum();
    }

    /** Returns whether the withheld counts could take its total above a number. */
    boolean couldExceed(long number) {
      return counts.stream().anyMatch(count -> count.withheld() && !count.few())
          || counts.stream()
                  .mapToLong(count -> count.value().orElse(SmallNumbers.THRESHOLD - 1))
                  .sum()
              > number;
    }
  }

  Chart chart() {
    List<ReportPeriod> years = List.of(year.previous().previous(), year.previous(), year);
    List<Map<String, List<CountedRow>>> found =
        years.stream().map(period -> index.in(period, viewpoint.reviews())).toList();
    Map<List<String>, CountedRow> reviews = new LinkedHashMap<>();
    found.stream()
        .flatMap(themes -> themes.values().stream())
        .flatMap(List::stream)
        .forEachOrdered(
            row ->
                reviews.putIfAbsent(List.of(row.review().subject(), row.review().review()), row));
    if (reviews.isEmpty()) {
      return Chart.empty(TOPIC, "No themes have been recorded in the last 3 years", "");
    }
    OwnRows own = OwnRows.of(viewpoint, List.copyOf(reviews.values()), "review");
    List<Line> all =
        found.stream()
            .flatMap(themes -> themes.keySet().stream())
            .distinct()
            .sorted()
            .map(theme -> line(theme, found, own))
            .sorted(
                Comparator.comparingLong(Line::total).thenComparingLong(Line::latest).reversed())
            .toList();
    List<Line> lines = all.stream().filter(line -> line.total() > 0).limit(MAX_THEMES).toList();
    if (lines.isEmpty()) {
      return Chart.empty(TOPIC, "The number of reviews with each theme is withheld", own.note());
    }
    long maximum = lines.get(0).total();
    List<Line> top =
        all.stream().skip(1).anyMatch(line -> line.couldExceed(maximum))
            ? List.of()
            : all.stream().filter(line -> line.total() == maximum).toList();
    List<String> columns = years.stream().map(ThemeChart::shortLabel).toList();
    return new Chart(
        TOPIC,
        headline(top) + own.qualifier(),
        Optional.of(
            new BarGrid(
                columns,
                lines.stream()
                    .map(
                        line ->
                            new BarGrid.Line(
                                line.theme(),
                                line.counts().stream().map(Count::value).toList(),
                                top.contains(line)))
                    .toList())),
        Stream.concat(Stream.of("Theme"), years.stream().map(ReportPeriod::label)).toList(),
        lines.stream()
            .map(
                line ->
                    Stream.concat(Stream.of(line.theme()), line.counts().stream().map(Count::text))
                        .toList())
            .toList(),
        ("Number of reviews with each of the most common themes. A review can have several. "
                + own.note())
            .strip());
  }

  private static Line line(String theme, List<Map<String, List<CountedRow>>> years, OwnRows own) {
    List<Count> counts =
        years.stream()
            .map(
                themes -> CountedRow.matching(themes.getOrDefault(theme, List.of()), own::includes))
            .map(own.counting()::count)
            .toList();
    return new Line(theme, counts);
  }

  /** Names the most common themes, of which there are none if withholding hides the order. */
  private static String headline(List<Line> tied) {
    if (tied.isEmpty()) {
      return "Some numbers are withheld, so the most common theme is not named";
    }
    Line top = tied.get(0);
    if (tied.size() > 1) {
      return (tied.size() == 2
              ? "“" + top.theme() + "” and “" + tied.get(1).theme() + "”"
              : tied.size() + " themes")
          + " each came up in "
          + (top.counts().stream().anyMatch(Count::withheld) ? "at least " : "")
          + Plural.count(top.total(), "review")
          + " in 3 years";
    }
    if (top.counts().stream().anyMatch(Count::withheld)) {
      return "“"
          + top.theme()
          + "” came up in at least "
          + Plural.count(top.total(), "review")
          + " in 3 years";
    }
    boolean everyYear = top.counts().stream().allMatch(count -> count.value().orElse(0) > 0);
    return "“"
        + top.theme()
        + "” came up in "
        + Plural.count(top.total(), "review")
        + (everyYear ? ", and in each of the 3 years" : " in 3 years");
  }

  private static String shortLabel(ReportPeriod period) {
    return period.label().replaceFirst(" to \\d\\d", "/");
  }
}
