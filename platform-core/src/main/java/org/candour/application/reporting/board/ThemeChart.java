package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.ThemeIndex;
import org.candour.application.reporting.smallnumbers.Count;
import org.candour.application.reporting.smallnumbers.SmallNumbers;
import org.candour.document.write.chart.BarGrid;
import org.candour.document.write.chart.Chart;
import org.candour.domain.learning.Theme;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.ReportPeriod;

/** Charts how many reviews found each of the most common themes, in three years. */
record ThemeChart(ThemeIndex index, Figures figures, SmallNumbers rule) {

  private static final String TOPIC = "Themes by year";
  private static final int MAX_ABOUT_PRACTICE = 6;
  private static final int MAX_ABOUT_PEOPLE = 3;

  private record Line(Theme theme, List<Count> counts) {
    /** Leaves out withheld counts, so that the order of the lines does not hint at them. */
    long total() {
      return counts.stream().mapToLong(count -> count.value().orElse(0)).sum();
    }
  }

  /** Returns the first day that the chart for a year covers. */
  static LocalDate firstDay(ReportPeriod year) {
    return yearsUpTo(year).get(0).first();
  }

  private static List<ReportPeriod> yearsUpTo(ReportPeriod year) {
    return List.of(year.previous().previous(), year.previous(), year);
  }

  Chart chart() {
    List<ReportPeriod> years = yearsUpTo(figures.period());
    List<Map<Theme, List<CountedRow>>> found =
        years.stream().map(period -> index.byTheme(period, figures.reviews())).toList();
    List<Line> all =
        found.stream()
            .flatMap(themes -> themes.keySet().stream())
            .distinct()
            .map(theme -> line(theme, found))
            .filter(line -> line.total() > 0)
            .sorted(
                Comparator.comparingLong(Line::total)
                    .reversed()
                    .thenComparing(line -> line.theme().name()))
            .toList();
    List<Line> practice = all.stream().filter(line -> !line.theme().describesPeople()).toList();
    List<Line> top =
        practice.stream().filter(line -> line.total() == practice.get(0).total()).toList();
    List<Line> lines =
        Stream.concat(
                practice.stream().limit(MAX_ABOUT_PRACTICE),
                all.stream().filter(line -> line.theme().describesPeople()).limit(MAX_ABOUT_PEOPLE))
            .toList();
    String note =
        ThemeIndex.DEFINITION
            + (rule == SmallNumbers.EXACT
                ? ""
                : " For a theme that describes people, such as a type of harm, numbers from 1 to 4 are left out or marked *.");
    if (lines.isEmpty()) {
      return Chart.empty(TOPIC, headline(top), note);
    }
    return new Chart(
        TOPIC,
        headline(top),
        Optional.of(
            new BarGrid(
                years.stream().map(ThemeChart::shortLabel).toList(),
                lines.stream()
                    .map(
                        line ->
                            new BarGrid.Line(
                                line.theme().name(),
                                line.counts().stream().map(Count::value).toList(),
                                top.contains(line)))
                    .toList())),
        Stream.concat(Stream.of("Theme"), years.stream().map(ReportPeriod::label)).toList(),
        lines.stream()
            .map(
                line ->
                    Stream.concat(
                            Stream.of(line.theme().name()), line.counts().stream().map(Count::text))
                        .toList())
            .toList(),
        note);
  }

  private Line line(Theme theme, List<Map<Theme, List<CountedRow>>> years) {
    return new Line(
        theme,
        years.stream()
            .map(themes -> rule.forTheme(theme).count(themes.getOrDefault(theme, List.of()).size()))
            .toList());
  }

  /** Names the most common themes about practice, which are the same for every reader. */
  private static String headline(List<Line> tied) {
    if (tied.isEmpty()) {
      return "No themes about practice have been recorded in the last 3 years";
    }
    Line top = tied.get(0);
    String reviews = Plural.count(top.total(), "review");
    String names =
        tied.size() > 2
            ? tied.size() + " themes"
            : Sentence.and(tied.stream().map(line -> "“" + line.theme().name() + "”").toList());
    if (tied.size() > 1) {
      return names + " each came up in " + reviews + " in 3 years";
    }
    boolean everyYear = top.counts().stream().allMatch(count -> count.value().orElse(0) > 0);
    return names
        + " came up in "
        + reviews
        + (everyYear ? ", and in each of the 3 years" : " in 3 years");
  }

  private static String shortLabel(ReportPeriod period) {
    return period.label().replaceFirst(" to \\d\\d", "/");
  }
}
