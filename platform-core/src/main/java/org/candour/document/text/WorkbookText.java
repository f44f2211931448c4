package org.candour.document.text;

import org.candour.document.table.Cell;
import org.candour.document.table.Row;
import org.candour.document.table.Sheet;
import org.candour.document.table.TableFile;
import org.candour.document.table.TableLimits;
import org.candour.document.table.TableReader;
import org.candour.document.table.UnreadableTableException;
import org.candour.document.text.DocumentText.Feature;
import org.candour.document.worker.UnreadableFileException;
import org.candour.document.worker.UnreadableFileException.Reason;

/** Reads the visible sheets, rows and columns of a workbook. */
final class WorkbookText {
  private WorkbookText() {}

  static void read(byte[] file, TextCollector text) throws UnreadableFileException {
    TableFile tables;
    try {
      tables = TableReader.read(file, TableLimits.DEFAULT);
    } catch (UnreadableTableException e) {
      throw new UnreadableFileException(e.isTooLarge() ? Reason.TOO_LARGE : Reason.DAMAGED);
    }
    if (tables.unreadSheets() > 0) {
      text.note(Feature.TRUNCATED);
    }
    for (Sheet sheet : tables.sheets()) {
      if (!sheet.hidden() && !sheet.rows().isEmpty()) {
        read(sheet, text);
      }
    }
  }

  private static void read(Sheet sheet, TextCollector text) {
    if (sheet.truncated()) {
      text.note(Feature.TRUNCATED);
    }
    text.heading(sheet.name());
    text.startTable();
    for (Row row : sheet.rows()) {
      for (int column = 0; column < row.cells().size() && !row.hidden(); column++) {
        if (!sheet.hiddenColumns().contains(column)) {
          Cell cell = row.cell(column);
          if (cell.concealed() && !cell.isBlank()) {
            text.appendBar();
          }
          text.cell(cell.concealed() || cell.merged() ? "" : cell.text());
        }
      }
      text.endRow();
    }
    text.endTable();
  }
}
