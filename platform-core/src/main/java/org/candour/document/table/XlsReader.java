package org.candour.document.table;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.poi.hssf.record.BOFRecord;
import org.apache.poi.hssf.record.BoolErrRecord;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.CellValueRecordInterface;
import org.apache.poi.hssf.record.ColumnInfoRecord;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.ExtendedFormatRecord;
import org.apache.poi.hssf.record.FontRecord;
import org.apache.poi.hssf.record.FormatRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.LabelRecord;
import org.apache.poi.hssf.record.LabelSSTRecord;
import org.apache.poi.hssf.record.MergeCellsRecord;
import org.apache.poi.hssf.record.MulBlankRecord;
import org.apache.poi.hssf.record.NoteRecord;
import org.apache.poi.hssf.record.NumberRecord;
import org.apache.poi.hssf.record.PaletteRecord;
import org.apache.poi.hssf.record.RecordBase;
import org.apache.poi.hssf.record.RecordFactoryInputStream;
import org.apache.poi.hssf.record.RowRecord;
import org.apache.poi.hssf.record.SSTRecord;
import org.apache.poi.hssf.record.StringRecord;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.apache.poi.ss.usermodel.BuiltinFormats;
import org.apache.poi.ss.usermodel.FormulaError;
import org.apache.poi.ss.util.CellRangeAddress;
import org.jspecify.annotations.Nullable;

/** Reads an Excel 97-2003 workbook from POI's stream of records. */
final class XlsReader {
  private final TableCollector tables;
  private final List<BoundSheetRecord> sheets = new ArrayList<>();
  private final List<ExtendedFormatRecord> styles = new ArrayList<>();
  private final List<FontRecord> fonts = new ArrayList<>();
  private final Map<Integer, String> formats = new HashMap<>();
  private final Map<Integer, CellStyle> styleCache = new HashMap<>();
  private final BitSet hiddenRows = new BitSet();
  private SSTRecord strings = new SSTRecord();
  private PaletteRecord palette = new PaletteRecord();
  private NumberFormatter numbers = new NumberFormatter(false);
  private FormulaRecord lastFormula = new FormulaRecord();
  private List<BoundSheetRecord> inFileOrder = List.of();
  private int sheet = -1;
  private int depth;
  private int row;

  private XlsReader(TableCollector tables) {
    this.tables = tables;
  }

  static void read(byte[] content, TableCollector tables) throws IOException {
    try (POIFSFileSystem ole = new POIFSFileSystem(new ByteArrayInputStream(content));
        InputStream workbook =
            ole.createDocumentInputStream(HSSFWorkbook.getWorkbookDirEntryName(ole.getRoot()))) {
      XlsReader reader = new XlsReader(tables);
      RecordFactoryInputStream records = new RecordFactoryInputStream(workbook, false);
      for (RecordBase next = records.nextRecord(); next != null; next = records.nextRecord()) {
        reader.accept(next);
      }
    }
  }

  private void accept(RecordBase next) {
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
      tables.endSheet(ended.getSheetname(), ended.isHidden() || ended.isVeryHidden());
      hiddenRows.clear();
    }
    sheet++;
  }

  private void readGlobal(RecordBase next) {
    if (next instanceof BoundSheetRecord found) {
      sheets.add(found);
    } else if (next instanceof SSTRecord found) {
      strings = found;
    } else if (next instanceof ExtendedFormatRecord found) {
      styles.add(found);
    } else if (next instanceof FontRecord found) {
      fonts.add(found);
    } else if (next instanceof FormatRecord found) {
      formats.put(found.getIndexCode(), found.getFormatString());
    } else if (next instanceof PaletteRecord found) {
      palette = found;
    } else if (next instanceof DateWindow1904Record found) {
      numbers = new NumberFormatter(found.getWindowing() == 1);
    }
  }

  private void readSheet(RecordBase next) {
    if (next instanceof RowRecord found) {
      hiddenRows.set(found.getRowNumber(), found.getZeroHeight());
    } else if (next instanceof ColumnInfoRecord found) {
      if (found.getHidden() || found.getColumnWidth() == 0) {
        tables.hideColumns(found.getFirstColumn(), found.getLastColumn());
      }
    } else if (next instanceof MergeCellsRecord found) {
      endRow();
      for (int i = 0; i < found.getNumAreas(); i++) {
        CellRangeAddress range = found.getAreaAt(i);
        tables.mergeDown(range.getFirstColumn(), range.getFirstRow() + 1, range.getLastRow() + 1);
      }
    } else if (next instanceof NoteRecord) {
      tables.noteOnFile(TableCollector.COMMENTS);
    } else if (next instanceof StringRecord result) {
      add(lastFormula, Cell.of(result.getString()));
    } else if (next instanceof MulBlankRecord blanks) {
      for (int i = 0; i < blanks.getNumColumns(); i++) {
        add(blanks.getRow(), blanks.getFirstColumn() + i, blanks.getXFAt(i), Cell.EMPTY);
      }
    } else if (next instanceof CellValueRecordInterface cell) {
      add(cell, content(cell));
    }
  }

  private Cell content(CellValueRecordInterface cell) {
    if (cell instanceof LabelSSTRecord label) {
      return Cell.of(strings.getString(label.getSSTIndex()).getString());
    } else if (cell instanceof LabelRecord label) {
      return Cell.of(label.getValue());
    } else if (cell instanceof NumberRecord number) {
      return number(cell, number.getValue());
    } else if (cell instanceof BoolErrRecord flag) {
      return flag.isError() ? error(flag.getErrorValue()) : bool(flag.getBooleanValue());
    } else if (cell instanceof FormulaRecord formula) {
      lastFormula = formula;
      return switch (formula.getCachedResultType()) {
        case NUMERIC -> number(cell, formula.getValue());
        case BOOLEAN -> bool(formula.getCachedBooleanValue());
        case ERROR -> error(formula.getCachedErrorValue());
        default -> Cell.EMPTY; // text follows in its own record
      };
    }
    return Cell.EMPTY;
  }

  private Cell number(CellValueRecordInterface cell, double value) {
    CellStyle style = style(cell.getXFIndex());
    return numbers.format(value, style.formatId(), style.formatCode());
  }

  private static Cell bool(boolean value) {
    return Cell.of(value ? "TRUE" : "FALSE");
  }

  private static Cell error(int code) {
    return Cell.of(
        FormulaError.isValidCode(code) ? FormulaError.forInt(code).getString() : Cell.NO_RESULT);
  }

  private void add(CellValueRecordInterface at, Cell cell) {
    add(at.getRow(), Short.toUnsignedInt(at.getColumn()), at.getXFIndex(), cell);
  }

  private void add(int rowIndex, int column, int styleIndex, Cell cell) {
    if (rowIndex != row) {
      endRow();
      row = rowIndex;
    }
    CellStyle style = style(styleIndex);
    tables.cell(column, cell.styled(style.fill(), style.struck()).concealedIf(style.concealed()));
  }

  private void endRow() {
    tables.endRow(row + 1, hiddenRows.get(row));
  }

  private CellStyle style(int index) {
    return index < 0 || index >= styles.size()
        ? CellStyle.PLAIN
        : styleCache.computeIfAbsent(index, unused -> style(styles.get(index)));
  }

  private CellStyle style(ExtendedFormatRecord style) {
    int id = style.getFormatIndex();
    String code = formats.getOrDefault(id, BuiltinFormats.getBuiltinFormat(id));
    byte[] rgb =
        style.getAdtlFillPattern() == 0 ? null : palette.getColor(style.getFillForeground());
    int font = style.getFontIndex() - (style.getFontIndex() > 4 ? 1 : 0); // there is no font 4
    return new CellStyle(
        id,
        code == null ? "" : code,
        rgb == null ? "" : String.format(Locale.ROOT, "#%02X%02X%02X", rgb[0], rgb[1], rgb[2]),
        font >= 0 && font < fonts.size() && fonts.get(font).isStruckout(),
        font >= 0 && font < fonts.size() && isConcealed(fonts.get(font), style, rgb));
  }

  private boolean isConcealed(FontRecord font, ExtendedFormatRecord style, byte @Nullable [] fill) {
    byte[] ink =
        palette.getColor(font.getColorPaletteIndex()); // null for automatic, which is black
    byte[] paper = style.getAdtlFillPattern() == 0 ? new byte[] {-1, -1, -1} : fill;
    return Arrays.equals(ink == null ? new byte[3] : ink, paper);
  }
}
