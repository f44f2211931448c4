package org.candour.application.reporting.periodreports;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.document.write.chart.BarGrid;
import org.candour.document.write.chart.Chart;

/**
 * A table in a report.
 *
 * @param id unique within the report, and the same each time it is drafted
 * @param emphasised how many of its first lines the headline is about
 * @param note shown below it, or in place of it if it has no lines
 * @param headline the sentence that states its finding; empty if there is nothing to report. It
 *     never quotes a record
 */
public record ReportTable(
    String id,
    String section,
    Kind kind,
    String title,
    List<String> columns,
    List<Line> lines,
    String note,
    String headline,
    Layout layout,
    int emphasised) {

  public ReportTable {
    columns = List.copyOf(columns);
    lines = List.copyOf(lines);
  }

  /** What a table holds. The constants' names are stored. */
  public enum Kind {
    FIGURES,
    /** Figures that are also drawn as bars. */
    CHART,
    LIST
  }

  /** How a table is printed. The constants' names are stored. */
  public enum Layout {
    /** As bars if it is a chart, and otherwise as a table. */
    STANDARD,
    /** As a table whose last line is the total. */
    TOTALLED,
    /** As its headline alone. */
    SENTENCE,
    /** As a panel for each review. */
    PANELS,
    /** Not at all, because another table includes its figures. */
    OMITTED
  }

  /**
   * One line.
   *
   * @param sources the records behind it that the reader may open
   */
  public record Line(List<String> cells, List<CountedRow> sources) {
    public Line {
      cells = List.copyOf(cells);
      sources = List.copyOf(sources);
    }
  }

  public boolean isEmpty() {
    return lines.isEmpty() && headline.isEmpty();
  }

  public String heading() {
    return headline.isEmpty() ? title : headline;
  }

  public List<List<String>> rows() {
    return lines.stream().map(Line::cells).toList();
  }

  /** Returns its chart, if it has one and at least two numbers can be shown. */
  public Optional<Chart> chart() {
    if (kind != Kind.CHART) {
      return Optional.empty();
    }
    List<BarGrid.Line> bars =
        rows().stream()
            .map(cells -> new BarGrid.Line(cells.get(0), List.of(number(cells.get(1))), false))
            .toList();
    return bars.stream().filter(bar -> bar.values().get(0).orElse(0) > 0).count() < 2
        ? Optional.empty()
        : Optional.of(
            new Chart(
                title,
                columns.get(1),
                Optional.of(new BarGrid(List.of(columns.get(1)), bars)),
                columns,
                rows(),
                note));
  }

  static OptionalLong number(String text) {
    return text.matches("\\d{1,9}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
  }
}
