package org.candour.application.reporting.comparison;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.application.reporting.exceptions.ExceptionLine;
import org.candour.application.reporting.exceptions.ExceptionList;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetWriter;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ReviewSummary;

/**
 * A comparison as a spreadsheet: every total, then the rows behind one measure that the reader may
 * see.
 */
record ComparisonWorkbook(Comparison comparison, Measure listed)
    implements SpreadsheetWriter.Content {

  @Override
  public void writeTo(SpreadsheetWriter workbook) throws IOException {
    SpreadsheetColumn partnership = SpreadsheetColumn.text("Partnership", 40);
    SpreadsheetColumn type = SpreadsheetColumn.text("Type of review", 30);
    SpreadsheetColumn measure = SpreadsheetColumn.text("Measure", 36);
    workbook.sheet(
        "Figures",
        List.of(
            partnership,
            type,
            measure,
            SpreadsheetColumn.number("Number"),
            SpreadsheetColumn.text("How it is counted", 100)),
        this::totals);
    workbook.sheet(
        "Reviews",
        List.of(
            partnership,
            type,
            measure,
            SpreadsheetColumn.text("Case", 16),
            SpreadsheetColumn.day("Referral received"),
            SpreadsheetColumn.day("Counted on")),
        this::rows);
    workbook.sheet(
        "Exception totals",
        List.of(
            partnership,
            type,
            SpreadsheetColumn.text("Exception", 30),
            SpreadsheetColumn.text("Number", 16),
            SpreadsheetColumn.text("Reviews with it", 16)),
        this::exceptionTotals);
    workbook.sheet(
        "Exceptions",
        List.of(
            partnership,
            type,
            SpreadsheetColumn.text("Case", 16),
            SpreadsheetColumn.text("Exception", 30),
            SpreadsheetColumn.text("What happened", 40),
            SpreadsheetColumn.text("Note", 40),
            SpreadsheetColumn.text("Owner", 36),
            SpreadsheetColumn.day("Counted on")),
        this::exceptions);
  }

  private void exceptionTotals(SpreadsheetWriter.Sheet sheet) throws IOException {
    String type = Comparison.typeLabel(comparison.concept());
    for (PartnershipFigures figures : comparison.partnerships()) {
      Optional<ExceptionCounts> counts = figures.exceptions();
      for (ExceptionItem.Kind kind : ExceptionItem.Kind.values()) {
        sheet.row(
            figures.name(),
            type,
            kind.label(),
            counts.map(all -> all.of(kind).countText()).orElse(PartnershipFigures.HIDDEN),
            counts.map(all -> all.of(kind).shareText()).orElse(PartnershipFigures.HIDDEN));
      }
    }
  }

  private void exceptions(SpreadsheetWriter.Sheet sheet) throws IOException {
    for (PartnershipFigures figures : comparison.partnerships()) {
      for (ExceptionItem.Kind kind : ExceptionItem.Kind.values()) {
        for (ExceptionList.Row row : figures.listed(kind)) {
          for (ExceptionLine line : row.lines()) {
            sheet.row(
                figures.name(),
                row.name(),
                row.reference(),
                kind.label(),
                line.brief(),
                line.note(),
                line.owner(),
                line.item().arose());
          }
        }
      }
    }
  }

  private void totals(SpreadsheetWriter.Sheet sheet) throws IOException {
    String type = Comparison.typeLabel(comparison.concept());
    for (PartnershipFigures figures : comparison.partnerships()) {
      for (Measure measure : Comparison.MEASURES) {
        if (measure == Measure.ON_TIME || measure == Measure.LATE) {
          timeliness(sheet, figures, measure);
        } else if (figures.shows(measure)) {
          sheet.row(
              figures.name(), type, measure.label(), figures.count(measure), measure.definition());
        } else {
          sheet.row(figures.name(), type, measure.label(), "", Measure.HIDDEN_WHILE_BLIND);
        }
      }
      for (Map.Entry<String, Long> outcome : figures.outcomes().entrySet()) {
        sheet.row(
            figures.name(),
            type,
            "Outcome: " + PartnershipFigures.outcomeLabel(outcome.getKey()),
            outcome.getValue(),
            Measure.DECISIONS.definition());
      }
    }
  }

  /** Each type of review has its own limit, and so its own row. */
  private static void timeliness(
      SpreadsheetWriter.Sheet sheet, PartnershipFigures figures, Measure measure)
      throws IOException {
    for (Map.Entry<String, PartnershipFigures> type : figures.byTypeName().entrySet()) {
      PartnershipFigures own = type.getValue();
      if (own.hasLimit()) {
        sheet.row(
            figures.name(),
            type.getKey(),
            measure.label(),
            own.count(measure),
            measure.definition());
      }
    }
  }

  private void rows(SpreadsheetWriter.Sheet sheet) throws IOException {
    for (PartnershipFigures figures : comparison.partnerships()) {
      for (CountedRow row : figures.listed(listed)) {
        ReviewSummary review = row.review();
        sheet.row(
            figures.name(),
            review.name(),
            listed.label(),
            figures.referenceOf(review),
            review.referred(),
            row.day());
      }
    }
  }
}
