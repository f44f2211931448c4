package org.candour.application.reviews.actions;

import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import org.candour.application.common.store.history.PastItem;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetWriter;
import org.candour.engine.assessment.ActionStatus.Update;

/** Exports actions as a spreadsheet. */
public record ActionExport(List<ListedAction> actions, LocalDate today)
    implements SpreadsheetWriter.Content {
  private static final List<SpreadsheetColumn> COLUMNS =
      List.of(
          SpreadsheetColumn.text("Case", 16),
          SpreadsheetColumn.text("Type of review", 24),
          SpreadsheetColumn.text("Recommendation", 45),
          SpreadsheetColumn.text("Action number", 15),
          SpreadsheetColumn.text("Action to be taken", 45),
          SpreadsheetColumn.text("Owner", 28),
          SpreadsheetColumn.day("Due date"),
          SpreadsheetColumn.text("Status", 20),
          SpreadsheetColumn.text("Overdue", 10),
          SpreadsheetColumn.text("Progress and impact", 60),
          SpreadsheetColumn.day("Last updated"),
          SpreadsheetColumn.text("Evidence", 40),
          SpreadsheetColumn.text("Measure of success", 40),
          SpreadsheetColumn.day("Impact check due"),
          SpreadsheetColumn.text("Impact check", 60),
          SpreadsheetColumn.day("First due"),
          SpreadsheetColumn.text("Reason for the new date", 45));

  @Override
  public void writeTo(SpreadsheetWriter workbook) throws IOException {
    workbook.sheet("Actions", COLUMNS, this::all);
  }

  private void all(SpreadsheetWriter.Sheet sheet) throws IOException {
    for (ListedAction action : actions) {
      if (action instanceof ImportedAction past) {
        write(sheet, past);
      } else {
        write(sheet, (ActionView) action);
      }
    }
  }

  private void write(SpreadsheetWriter.Sheet sheet, ImportedAction past) throws IOException {
    PastItem item = past.item();
    Object due = item.progress().due().<Object>map(day -> day).orElse("");
    sheet.row(
        past.reference(),
        past.typeName(),
        past.recommendation().orElse(""),
        item.number(),
        item.text(),
        past.owner(),
        due,
        item.progress().status().label(),
        item.progress().isOverdue(today) ? "Yes" : "No",
        item.notes(),
        item.progress().done().<Object>map(day -> day).orElse(""),
        "",
        "",
        "",
        past.checkResult(),
        due,
        "");
  }

  private void write(SpreadsheetWriter.Sheet sheet, ActionView actionView) throws IOException {
    sheet.row(
        actionView.reference(),
        actionView.origin().stream().findFirst().orElse(""),
        actionView.recommendation().orElse(""),
        actionView.number(),
        actionView.action().description().displayText(),
        actionView.ownerName(),
        actionView.action().by(),
        actionView.action().state().displayText(),
        actionView.action().isOverdue(today) ? "Yes" : "No",
        actionView.latestReport(),
        actionView.action().progress().map(Update::when).<Object>map(when -> when.day()).orElse(""),
        String.join("\n", actionView.evidence()),
        actionView.measure(),
        actionView.checkDue().<Object>map(day -> day).orElse(""),
        actionView.checkResult(),
        actionView.action().dates().first(),
        actionView.movedBecause());
  }
}
