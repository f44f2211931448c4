package org.candour.casework;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.candour.casework.command.Who;
import org.candour.casework.request.Lists;
import org.candour.casework.request.QueryRunner;
import org.candour.spreadsheet.Column;
import org.candour.spreadsheet.Spreadsheet;
import org.candour.time.Civil;

/**
 * Exports the case list as a spreadsheet.
 *
 * <p>Rows are read in batches, each in its own transaction, so that a slow download holds neither
 * memory nor a database connection.
 *
 * @param text the prefix of the case references; empty matches all
 * @param found the references of the cases to export; empty means all
 */
record CaseSheet(QueryRunner queries, Who who, String text, List<String> found)
    implements Spreadsheet.Content {
  /** The number of rows read per transaction. */
  static final int TOGETHER = 1_000;

  private static final List<Column> COLUMNS =
      List.of(
          Column.text("Case", 16),
          Column.text("Initials", 10),
          Column.text("Type of review", 40),
          Column.text("Status", 14),
          Column.day("Received"),
          Column.day("Next last day"),
          Column.text("Overdue", 10));

  @Override
  public void writeTo(Spreadsheet book) throws IOException {
    book.sheet("Cases", COLUMNS, found.isEmpty() ? this::all : this::found);
  }

  private void all(Spreadsheet.Sheet sheet) throws IOException {
    WorkLists.SomeCases some = older(text, "");
    while (!some.rows().isEmpty()) {
      write(sheet, some.rows());
      some = older(text, some.last());
    }
  }

  private void found(Spreadsheet.Sheet sheet) throws IOException {
    for (String reference : found) {
      write(
          sheet,
          older(reference, "").rows().stream()
              .filter(row -> row.reference().equals(reference))
              .toList());
    }
  }

  private WorkLists.SomeCases older(String start, String id) throws IOException {
    return queries
        .read(who, request -> new WorkLists(request).older(start, id, TOGETHER))
        .orElseThrow(CaseSheet::left);
  }

  /**
   * Returns the exception that aborts the download when the caller loses access, so that a partial
   * file is not mistaken for a complete one.
   */
  static IOException left() {
    return new IOException("whoever asked for this list holds nothing here any more");
  }

  private void write(Spreadsheet.Sheet sheet, List<Lists.CaseRow> rows) throws IOException {
    Instant now = queries.now();
    for (Lists.CaseRow row : rows) {
      sheet.row(
          row.reference(),
          row.initials(),
          row.reviewType(),
          row.stands(),
          row.received().day(),
          row.nextDue().<Object>map(Civil::lastDay).orElse(""),
          row.nextDue().filter(due -> !now.isBefore(due)).isPresent() ? "Yes" : "");
    }
  }
}
