package org.candour.casework;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.candour.casework.command.Who;
import org.candour.casework.request.Lists;
import org.candour.casework.request.QueryRunner;
import org.candour.spreadsheet.Column;
import org.candour.spreadsheet.Spreadsheet;
import org.candour.time.Civil;

/** Exports deadlines as a spreadsheet, earliest first. Reads in batches, like {@link CaseSheet}. */
record DueSheet(QueryRunner queries, Who who, Lists.Wanted which) implements Spreadsheet.Content {
  private static final List<Column> COLUMNS =
      List.of(
          Column.text("What is due", 45),
          Column.text("Case, or body", 28),
          Column.text("Initials", 10),
          Column.day("Last day"),
          Column.text("How it stands", 30),
          Column.text("Overdue", 10),
          Column.text("Who owes it", 36),
          Column.text("Nobody to do it", 36),
          Column.text("Rule", 14));

  @Override
  public void writeTo(Spreadsheet book) throws IOException {
    book.sheet("Deadlines", COLUMNS, this::all);
  }

  /**
   * Writes all rows. Each batch resumes from the last due time, skipping the rows already written
   * for that time. The caller's post-review actions are merged in by due time, as on the page.
   */
  private void all(Spreadsheet.Sheet sheet) throws IOException {
    Deque<Lists.WorkRow> alone = new ArrayDeque<>(alone());
    Optional<Instant> moment = Optional.empty();
    long had = 0;
    List<Lists.WorkRow> rows = next(moment, had);
    while (!rows.isEmpty()) {
      for (Lists.WorkRow row : rows) {
        while (!alone.isEmpty() && alone.element().dueBefore().isBefore(row.dueBefore())) {
          write(sheet, alone.remove());
        }
        had = moment.equals(Optional.of(row.dueBefore())) ? had + 1 : 1;
        moment = Optional.of(row.dueBefore());
        write(sheet, row);
      }
      rows = next(moment, had);
    }
    for (Lists.WorkRow row : alone) {
      write(sheet, row);
    }
  }

  /**
   * Returns the caller's personal rows, excluding tasks they set for themselves, because those are
   * private and exported files get forwarded.
   */
  private List<Lists.WorkRow> alone() throws IOException {
    return queries
        .read(who, request -> WorkOnAPage.of(request, which).alone())
        .orElseThrow(CaseSheet::left)
        .stream()
        .filter(row -> row.task().filter(task -> task.kind() == Lists.Task.Kind.OWN).isEmpty())
        .toList();
  }

  private List<Lists.WorkRow> next(Optional<Instant> since, long before) throws IOException {
    return queries
        .read(who, request -> new WorkLists(request).next(which, since, before, CaseSheet.TOGETHER))
        .orElseThrow(CaseSheet::left);
  }

  private static void write(Spreadsheet.Sheet sheet, Lists.WorkRow row) throws IOException {
    sheet.row(
        row.stepName(),
        row.reference().isEmpty() ? row.title() : row.reference(),
        row.task().map(Lists.Task::initials).orElse(""),
        Civil.lastDay(row.dueBefore()),
        row.stands().orElse(row.overdue() ? "Overdue" : "Open"),
        row.overdue() ? "Yes" : "",
        row.owesName(),
        row.nobody().orElse(""),
        row.rule());
  }
}
