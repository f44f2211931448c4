package org.candour.document.read.table;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.poi.hssf.record.BOFRecord;
import org.apache.poi.hssf.record.BoolErrRecord;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.CellValueRecordInterface;
import org.apache.poi.hssf.record.ColumnInfoRecord;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.record.DefaultRowHeightRecord;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.LabelRecord;
import org.apache.poi.hssf.record.LabelSSTRecord;
import org.apache.poi.hssf.record.MulBlankRecord;
import org.apache.poi.hssf.record.NumberRecord;
import org.apache.poi.hssf.record.RecordBase;
import org.apache.poi.hssf.record.RecordFactoryInputStream;
import org.apache.poi.hssf.record.RowRecord;
import org.apache.poi.hssf.record.SSTRecord;
import org.apache.poi.hssf.record.StringRecord;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.ss.usermodel.FormulaError;

/** Reads an Excel 97-2003 workbook from POI's stream of records. */
final class XlsReader {
  private final TableCollector tables;
  private final List<BoundSheetRecord> sheets = new ArrayList<>();
  private final XlsStyles styles = new XlsStyles();
  private SheetGrid grid;
  private XlsOverlays overlays;
  private SSTRecord strings = new SSTRecord();

  private NumberFormatter numbers = new NumberFormatter(false);
  private FormulaRecord lastFormula = new FormulaRecord();
  private List<BoundSheetRecord> inFileOrder = List.of();
  private int sheet = -1;
  private int depth;
  private int row;

  private XlsReader(TableCollector tables) {
    this.tables = tables;
    grid = new SheetGrid(tables);
    overlays = new XlsOverlays(styles, grid);
  }

  static void read(byte[] content, TableCollector tables) throws IOException {
    try (POIFSFileSystem ole = new POIFSFileSystem(new ByteArrayInputStream(content));
        InputStream workbook =
            ole.createDocumentInputStream(HSSFWorkbook.getWorkbookDirEntryName(ole.getRoot()))) {
      XlsReader reader = new XlsReader(tables);
      RecordFactoryInputStream records = new RecordFactoryInputStream(workbook, true);
      for (var next = records.nextRecord(); next != null; next = records.nextRecord()) {
        reader.accept(next);
      }
    }
  }

  private void accept(org.apache.poi.hssf.record.Record next) {
    if (next instanceof BOFRecord) {
      depth++;
    } else if (next instanceof EOFRecord) {
      if (--depth == 0) {
        endSubstream();
      }
    } else if (sheet < 0) {
      readGlobal(next);
    } else if (depth == 1 && !tables.isFull()) { // a chart in a sheet is nested deeper
      readSheet(next);
    }
  }

  private void endSubstream() {
    if (sheet < 0) {
      inFileOrder = List.of(BoundSheetRecord.orderByBofPosition(sheets));
    } else if (sheet < inFileOrder.size()) {
      endRow();
      BoundSheetRecord ended = inFileOrder.get(sheet);
      grid.end(
          ended.getSheetname(),
          ended.isHidden() || ended.isVeryHidden(),
          new CellPainter(numbers, styles.palette()));
      grid = new SheetGrid(tables);
      overlays = new XlsOverlays(styles, grid);
    }
    sheet++;
  }

  private void readGlobal(RecordBase next) {
    if (next instanceof BoundSheetRecord found) {
      sheets.add(found);
    } else if (next instanceof SSTRecord found) {
      strings = found;
    } else if (next instanceof DateWindow1904Record found) {
      numbers = new NumberFormatter(found.getWindowing() == 1);
    } else {
      styles.accept(next);
    }
  }

  private void readSheet(org.apache.poi.hssf.record.Record next) {
    if (next instanceof RowRecord found) {
      grid.rows.set(
          found.getRowNumber(),
          found.getRowNumber(),
          height(found),
          found.getFormatted() ? styles.cell(found.getXFIndex()) : CellFormat.NONE);
    } else if (next instanceof DefaultRowHeightRecord found) {
      if (found.getRowHeight() > 0) {
        grid.rows.usualSize(found.getRowHeight() / XlsStyles.TWIPS_PER_POINT);
      }
    } else if (next instanceof ColumnInfoRecord found) {
      grid.columns.set(
          found.getFirstColumn(),
          found.getLastColumn(),
          found.getHidden() ? 0 : found.getColumnWidth() * SheetGrid.CHARACTER_WIDTH / 256,
          styles.cell(found.getXFIndex()));
    } else if (next instanceof StringRecord result) {
      add(lastFormula, StoredCell.of(result.getString(), styles.cell(lastFormula.getXFIndex())));
    } else if (next instanceof MulBlankRecord blanks) {
      for (int i = 0; i < blanks.getNumColumns(); i++) {
        add(
            blanks.getRow(),
            blanks.getFirstColumn() + i,
            StoredCell.of(List.of(), styles.cell(blanks.getXFAt(i))));
      }
    } else if (next instanceof CellValueRecordInterface cell) {
      add(cell, content(cell, styles.cell(cell.getXFIndex())));
    } else {
      overlays.accept(next);
    }
  }

  private double height(RowRecord found) {
    if (found.getZeroHeight()) {
      return 0;
    }
    boolean automatic =
        found.getHeight() < 0 || (found.getHeight() == 0 && !found.getBadFontHeight());
    return automatic ? grid.rows.usualSize() : found.getHeight() / XlsStyles.TWIPS_PER_POINT;
  }

  private StoredCell content(CellValueRecordInterface cell, CellFormat format) {
    if (cell instanceof LabelSSTRecord label) {
      return StoredCell.of(styles.runs(strings.getString(label.getSSTIndex())), format);
    } else if (cell instanceof LabelRecord label) {
      return StoredCell.of(label.getValue(), format);
    } else if (cell instanceof NumberRecord number) {
      return StoredCell.of(number.getValue(), format);
    } else if (cell instanceof BoolErrRecord flag) {
      return StoredCell.of(
          flag.isError() ? error(flag.getErrorValue()) : bool(flag.getBooleanValue()), format);
    } else if (cell instanceof FormulaRecord formula) {
      lastFormula = formula;
      return switch (formula.getCachedResultType()) {
        case NUMERIC -> StoredCell.of(formula.getValue(), format);
        case BOOLEAN -> StoredCell.of(bool(formula.getCachedBooleanValue()), format);
        case ERROR -> StoredCell.of(error(formula.getCachedErrorValue()), format);
        default -> StoredCell.of("", format); // text follows in its own record
      };
    }
    return StoredCell.of(List.of(), format);
  }

  private static String bool(boolean value) {
    return value ? "TRUE" : "FALSE";
  }

  private static String error(int code) {
    return FormulaError.isValidCode(code) ? FormulaError.forInt(code).getString() : Cell.NO_RESULT;
  }

  private void add(CellValueRecordInterface at, StoredCell cell) {
    add(at.getRow(), Short.toUnsignedInt(at.getColumn()), cell);
  }

  private void add(int rowIndex, int column, StoredCell cell) {
    if (rowIndex != row) {
      endRow();
      row = rowIndex;
    }
    grid.cell(column, cell);
  }

  private void endRow() {
    grid.endRows(row, 1);
  }
}
