package org.candour.document.read.text;

import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.candour.document.read.table.Cell;
import org.candour.document.read.table.Row;
import org.candour.document.read.table.Sheet;
import org.candour.document.read.table.SheetRemarks;
import org.candour.document.read.table.TableFile;
import org.candour.document.read.table.TableLimits;
import org.candour.document.read.table.TableReader;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.document.read.text.DocumentText.Feature;
import org.candour.document.read.visible.Appearance;
import org.candour.document.worker.UnreadableFileException;
import org.candour.document.worker.UnreadableFileException.Reason;

/** Reads the visible sheets, rows and columns of a workbook. */
final class WorkbookText {
  private static final Appearance STRUCK =
      new Appearance(
          false,
          Appearance.BLACK,
          Appearance.WHITE,
          Appearance.PLAIN.points(),
          true,
          Appearance.Position.BASELINE,
          "");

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
    Set<String> remarks = new LinkedHashSet<>(tables.notes());
    for (Sheet sheet : tables.sheets()) {
      if (sheet.rows().isEmpty()) {
        remarks.addAll(sheet.notes());
      } else if (sheet.hidden() && !text.keepsHidden()) {
        remarks.add(SheetRemarks.HIDDEN_SHEETS);
      } else {
        read(sheet, text);
      }
    }
    remarks.forEach(text::remark);
    text.endParagraph(false);
  }

  private static void read(Sheet sheet, TextCollector text) {
    if (sheet.truncated()) {
      text.note(Feature.TRUNCATED);
    }
    sheet.notes().forEach(text::remark);
    if (sheet.rows().stream()
        .anyMatch(
            row ->
                row.hidden()
                    || sheet.hiddenColumns().stream()
                        .anyMatch(column -> !row.cell(column).isBlank()))) {
      text.remark(SheetRemarks.HIDDEN_CELLS);
    }
    text.heading(sheet.name());
    text.startTable();
    BitSet shown = new BitSet(); // a merged cell may begin in a hidden row
    for (Row row : sheet.rows()) {
      for (int column = 0; column < row.cells().size(); column++) {
        boolean continued = row.cell(column).merged() && shown.get(column);
        shown.set(column, continued || !row.hidden());
        if (text.keepsHidden() || (!row.hidden() && !sheet.hiddenColumns().contains(column))) {
          read(row.cell(column), continued, text);
        }
      }
      text.endRow();
    }
    text.endTable();
  }

  private static void read(Cell cell, boolean continued, TextCollector text) {
    if (!continued) {
      text.append(cell.text(), cell.struck() ? STRUCK : Appearance.PLAIN);
    }
    cell.remarks().forEach(text::remark);
    text.endCell(cell.fill(), continued);
  }
}
