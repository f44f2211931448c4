package org.candour.casework.actions;

import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import org.candour.engine.actions.ActionStanding.Said;
import org.candour.spreadsheet.Column;
import org.candour.spreadsheet.Spreadsheet;

/** Exports actions as a spreadsheet. */
public record ActionSheet(List<ActionView> actions, LocalDate today)
    implements Spreadsheet.Content {
  private static final List<Column> COLUMNS =
      List.of(
          Column.text("Case", 16),
          Column.text("Type of review", 24),
          Column.text("Recommendation", 45),
          Column.text("Action", 9),
          Column.text("What is to be done", 45),
          Column.text("Owner", 28),
          Column.day("Last day"),
          Column.text("How it stands", 20),
          Column.text("Overdue", 10),
          Column.text("What was done, and what changed", 60),
          Column.day("Said on"),
          Column.text("Evidence", 40));

  @Override
  public void writeTo(Spreadsheet book) throws IOException {
    book.sheet("Actions", COLUMNS, this::all);
  }

  private void all(Spreadsheet.Sheet sheet) throws IOException {
    for (ActionView one : actions) {
      sheet.row(
          one.reference(),
          one.came().stream().findFirst().orElse(""),
          one.recommendation().orElse(""),
          one.number(),
          one.action().what().words(),
          one.whose(),
          one.action().by(),
          one.action().state().words(),
          one.action().isOverdue(today) ? "Yes" : "No",
          one.lastSaid(),
          one.action().progress().map(Said::when).<Object>map(when -> when.day()).orElse(""),
          String.join("\n", one.evidence()));
    }
  }
}
