package org.candour.application.reporting.comparison;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetWriter;
import org.candour.domain.rule.Sentence;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFigures.Concern;
import org.candour.engine.scrutiny.ReviewFigures.Stage;

/**
 * The API's spreadsheet of the live referrals received between two dates, summarised by type and
 * listed.
 */
public record ReviewStatisticsWorkbook(PartnershipFigures all)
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
    for (Map.Entry<String, PartnershipFigures> type : all.byType().entrySet()) {
      String name = Sentence.capitalise(type.getKey());
      PartnershipFigures figures = type.getValue();
      sheet.row(name, Measure.REFERRALS.label(), figures.count(Measure.REFERRALS), "", "");
      for (Stage stage : Stage.values()) {
        Elapsed days = figures.toStage(stage);
        if (days.reached() > 0) {
          sheet.row(
              name,
              label(stage),
              days.reached(),
              days.median().orElseThrow(),
              days.fourInFive().orElseThrow());
        }
      }
      for (Concern concern : Concern.values()) {
        sheet.row(name, Measure.of(concern).label(), figures.count(Measure.of(concern)), "", "");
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
    Arrays.stream(Concern.values())
        .map(concern -> SpreadsheetColumn.number(Measure.of(concern).label()))
        .forEach(columns::add);
    return columns;
  }

  private void reviews(SpreadsheetWriter.Sheet sheet) throws IOException {
    for (CountedRow row : all.listed(Measure.REFERRALS)) {
      ReviewFigures review = row.review().conduct().orElseThrow();
      List<Object> cells =
          new ArrayList<>(
              List.of(
                  review.reference(), Sentence.capitalise(review.concept()), review.received()));
      for (Stage stage : Stage.values()) {
        cells.add(Optional.<Object>ofNullable(review.days().get(stage)).orElse(""));
      }
      Arrays.stream(Concern.values()).map(review::count).forEach(cells::add);
      sheet.row(cells.toArray());
    }
  }

  private static String label(Stage stage) {
    return Sentence.capitalise(stage.name().toLowerCase(Locale.ROOT));
  }
}
