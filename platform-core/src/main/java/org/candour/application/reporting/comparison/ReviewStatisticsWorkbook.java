package org.candour.application.reporting.comparison;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.document.xlsx.SpreadsheetColumn;
import org.candour.document.xlsx.SpreadsheetWriter;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFigures.Stage;

/**
 * A spreadsheet of one partnership's reviews in a period, summarised by kind and listed
 * individually. Small numbers are not suppressed, because the reader has access to every case.
 *
 * @param only the concern that listed reviews must have; empty lists all
 */
record ReviewStatisticsWorkbook(List<ReviewFigures> all, Optional<ScrutinyConcern> only)
    implements SpreadsheetWriter.Content {
  private static final List<SpreadsheetColumn> FIGURES =
      List.of(
          SpreadsheetColumn.text("Type of review", 40),
          SpreadsheetColumn.text("Measure", 50),
          SpreadsheetColumn.number("Reviews"),
          SpreadsheetColumn.number("Median days"),
          SpreadsheetColumn.number("Days taken by 80% of reviews"));

  @Override
  public void writeTo(SpreadsheetWriter workbook) throws IOException {
    workbook.sheet("Figures", FIGURES, this::figures);
    workbook.sheet("Reviews", columns(), this::reviews);
  }

  private void figures(SpreadsheetWriter.Sheet sheet) throws IOException {
    Map<String, List<ReviewFigures>> kinds =
        new TreeMap<>(all.stream().collect(Collectors.groupingBy(ReviewFigures::concept)));
    for (Map.Entry<String, List<ReviewFigures>> kind : kinds.entrySet()) {
      String name = capitalise(kind.getKey());
      List<ReviewFigures> reviewFigures = kind.getValue();
      sheet.row(name, "Referrals received", reviewFigures.size(), "", "");
      for (Stage stage : Stage.values()) {
        long[] days = ReviewComparison.days(reviewFigures, stage);
        if (days.length > 0) {
          sheet.row(
              name,
              label(stage),
              days.length,
              ReviewComparison.lowerMedian(days),
              ReviewComparison.percentile80(days));
        }
      }
      for (ScrutinyConcern concern : ScrutinyConcern.values()) {
        long found = reviewFigures.stream().filter(review -> concern.in(review) > 0).count();
        sheet.row(name, concern.label(), found, "", "");
      }
    }
  }

  private static List<SpreadsheetColumn> columns() {
    List<SpreadsheetColumn> columns =
        new ArrayList<>(
            List.of(
                SpreadsheetColumn.text("Case", 16),
                SpreadsheetColumn.text("Type of review", 40),
                SpreadsheetColumn.day("Referral received")));
    Arrays.stream(Stage.values())
        .map(
            stage ->
                SpreadsheetColumn.number(
                    "Days until it was " + label(stage).toLowerCase(Locale.UK)))
        .forEach(columns::add);
    Arrays.stream(ScrutinyConcern.values())
        .map(scrutinyConcern -> SpreadsheetColumn.number(scrutinyConcern.label()))
        .forEach(columns::add);
    return columns;
  }

  private void reviews(SpreadsheetWriter.Sheet sheet) throws IOException {
    List<ReviewFigures> wanted =
        all.stream()
            .filter(
                review -> only.map(scrutinyConcern -> scrutinyConcern.in(review) > 0).orElse(true))
            .sorted(Comparator.comparing(ReviewFigures::received).reversed())
            .toList();
    for (ReviewFigures review : wanted) {
      List<Object> cells =
          new ArrayList<>(
              List.of(review.reference(), capitalise(review.concept()), review.received()));
      for (Stage stage : Stage.values()) {
        cells.add(Optional.<Object>ofNullable(review.days().get(stage)).orElse(""));
      }
      Arrays.stream(ScrutinyConcern.values())
          .map(scrutinyConcern -> scrutinyConcern.in(review))
          .forEach(cells::add);
      sheet.row(cells.toArray());
    }
  }

  private static String label(Stage stage) {
    return capitalise(stage.name().toLowerCase(Locale.ROOT));
  }

  private static String capitalise(String text) {
    return text.substring(0, 1).toUpperCase(Locale.UK) + text.substring(1);
  }
}
