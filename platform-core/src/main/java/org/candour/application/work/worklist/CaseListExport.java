package org.candour.application.work.worklist;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.QueryRunner;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetWriter;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Delay;

/**
 * Exports the case list as a spreadsheet.
 *
 * <p>Rows are read in batches, each in its own transaction, so that a slow download holds neither
 * memory nor a database connection.
 *
 * @param text the prefix of the case references; empty matches all
 * @param found the references of the cases to export; empty means all
 */
record CaseListExport(
    QueryRunner queries, TenantUser user, String text, CaseListFilter filter, List<String> found)
    implements SpreadsheetWriter.Content {
  /** The number of rows read per transaction. */
  static final int BATCH_SIZE = 1_000;

  private static final List<SpreadsheetColumn> COLUMNS =
      List.of(
          SpreadsheetColumn.text("Case", 16),
          SpreadsheetColumn.text("Initials", 10),
          SpreadsheetColumn.text("Type of review", 40),
          SpreadsheetColumn.text("Status", 14),
          SpreadsheetColumn.day("Received"),
          SpreadsheetColumn.day("Next due date"),
          SpreadsheetColumn.text("Overdue", 10),
          SpreadsheetColumn.text("Delay", 40));

  @Override
  public void writeTo(SpreadsheetWriter workbook) throws IOException {
    workbook.sheet("Cases", COLUMNS, found.isEmpty() ? this::writeAll : this::found);
  }

  private void writeAll(SpreadsheetWriter.Sheet sheet) throws IOException {
    WorkListQueries.CaseBatch caseBatch = older(text, "");
    while (!caseBatch.rows().isEmpty()) {
      write(sheet, caseBatch.rows().stream().filter(filter::matches).toList());
      caseBatch = older(text, caseBatch.last());
    }
  }

  private void found(SpreadsheetWriter.Sheet sheet) throws IOException {
    for (String reference : found) {
      write(
          sheet,
          older(reference, "").rows().stream()
              .filter(row -> row.reference().equals(reference))
              .toList());
    }
  }

  private WorkListQueries.CaseBatch older(String start, String id) throws IOException {
    return queries
        .read(user, request -> new WorkListQueries(request).older(start, id, BATCH_SIZE))
        .orElseThrow(CaseListExport::accessLost);
  }

  /**
   * Returns the exception that aborts the download when the caller loses access, so that a partial
   * file is not mistaken for a complete one.
   */
  static IOException accessLost() {
    return new IOException(
        "The user who requested this export no longer has a role in the partnership");
  }

  private void write(SpreadsheetWriter.Sheet sheet, List<ListRows.CaseRow> rows)
      throws IOException {

    for (ListRows.CaseRow row : rows) {
      sheet.row(
          row.reference(),
          row.initials(),
          row.reviewName(),
          row.statusLabel(),
          row.received().day(),
          row.listedDue().<Object>map(LondonTime::lastDay).orElse(""),
          row.overdueFrom().isPresent() ? "Yes" : "",
          row.reviews().stream()
              .flatMap(review -> review.progress().delay().stream())
              .map(Delay::periodText)
              .collect(Collectors.joining("; ")));
    }
  }
}
