package org.candour.application.board;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.disclosure.Count;
import org.candour.application.figures.CountedRow;
import org.candour.application.figures.ThemeIndex;
import org.candour.application.figures.Viewpoint;
import org.candour.document.chart.BarGrid;
import org.candour.document.chart.Chart;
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
  }

  Chart chart() {
    List<ReportPeriod> years = List.of(year.previous().previous(), year.previous(), year);
    List<Map<String, List<CountedRow>>> found =
        years.stream().map(period -> index.in(period, viewpoint.reviews())).toList();
    Map<List<String>, CountedRow> reviews = new LinkedHashMap<>();
    found.forEach(
        themes ->
            themes
                .values()
                .forEach(
                    rows ->
                        rows.forEach(
                            row ->
                                reviews.putIfAbsent(
                                    List.of(row.review().subject(), row.review().review()), row))));
    if (reviews.isEmpty()) {
      return Chart.empty(TOPIC, "No themes have been recorded in the last 3 years", "");
    }
    OwnRows own = OwnRows.of(viewpoint, List.copyOf(reviews.values()), "review");
    List<Line> lines =
        found.stream()
            .flatMap(themes -> themes.keySet().stream())
            .distinct()
            .sorted()
            .map(
                theme ->
                    new Line(
                        theme,
                        found.stream()
                            .map(
                                themes ->
                                    own.counting()
                                        .count(
                                            CountedRow.matching(
                                                themes.getOrDefault(theme, List.of()),
                                                own::includes)))
                            .toList()))
            .filter(line -> line.total() > 0)
            .sorted(
                Comparator.comparingLong(Line::total).thenComparingLong(Line::latest).reversed())
            .limit(MAX_THEMES)
            .toList();
    if (lines.isEmpty()) {
      return Chart.empty(
          TOPIC, "No theme came up in enough reviews for its number to be shown", own.note());
    }
    List<String> columns = years.stream().map(ThemeChart::shortLabel).toList();
    return new Chart(
        TOPIC,
        headline(lines.get(0)),
        Optional.of(
            new BarGrid(
                columns,
                lines.stream()
                    .map(
                        line ->
                            new BarGrid.Line(
                                line.theme(),
                                line.counts().stream().map(Count::value).toList(),
                                line.equals(lines.get(0))))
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

  private static String headline(Line top) {
    if (top.counts().stream().anyMatch(Count::withheld)) {
      return "“"
          + top.theme()
          + "” came up in at least "
          + Plural.of(top.total(), "review")
          + " in 3 years";
    }
    boolean everyYear = top.counts().stream().allMatch(count -> count.value().orElse(0) > 0);
    return "“"
        + top.theme()
        + "” came up in "
        + Plural.of(top.total(), "review")
        + (everyYear ? ", and in each of the 3 years" : " in 3 years");
  }

  private static String shortLabel(ReportPeriod period) {
    return period.label().replaceFirst(" to \\d\\d", "/");
  }
}
