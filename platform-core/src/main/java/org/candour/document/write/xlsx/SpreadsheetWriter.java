package org.candour.document.write.xlsx;

import java.io.IOException;
import java.io.OutputStream;
import java.time.LocalDate;
import java.util.List;
import org.candour.document.ControlCharacters;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Streams an Excel workbook, holding only one batch of rows in memory at a time. */
public final class SpreadsheetWriter {
  /** The number of rows buffered before a flush. */
  private static final int FLUSH_ROWS = 500;

  /** Excel's limit on the characters in a cell. */
  private static final int MAX_CELL_LENGTH = 32_767;

  private final Workbook book;

  private SpreadsheetWriter(OutputStream out) {
    book = new Workbook(out, "Candour", "1.0");
  }

  /** The content of a workbook. */
  @FunctionalInterface
  public interface Content {
    /** Writes the sheets in order. */
    void writeTo(SpreadsheetWriter workbook) throws IOException;
  }

  /**
   * Writes a workbook. After a failure the file is left unterminated, so it cannot be mistaken for
   * a complete one.
   */
  public static void write(OutputStream out, Content content) throws IOException {
    SpreadsheetWriter spreadsheetWriter = new SpreadsheetWriter(out);
    content.writeTo(spreadsheetWriter);
    spreadsheetWriter.book.finish();
  }

  /** The rows of a sheet. */
  @FunctionalInterface
  public interface Rows {
    void writeTo(Sheet sheet) throws IOException;
  }

  /** Writes a sheet with a frozen header row. */
  public void sheet(String name, List<SpreadsheetColumn> columns, Rows rows) throws IOException {
    Sheet sheet = new Sheet(book.newWorksheet(name), columns);
    rows.writeTo(sheet);
    sheet.flush();
    sheet.worksheet.finish();
  }

  /** A sheet that is being written. */
  public static final class Sheet {
    private final Worksheet worksheet;
    private final List<SpreadsheetColumn> columns;
    private int written = 1;
    private int next = 1;

    private Sheet(Worksheet worksheet, List<SpreadsheetColumn> columns) {
      this.worksheet = worksheet;
      this.columns = columns;
      worksheet.freezePane(0, 1);
      for (int i = 0; i < columns.size(); i++) {
        SpreadsheetColumn column = columns.get(i);
        worksheet.width(i, column.width());
        worksheet.inlineString(0, i, column.heading());
        worksheet.style(0, i).bold().wrapText(true).verticalAlignment("top").set();
        worksheet.style(i).format(column.format()).wrapText(true).verticalAlignment("top").set();
      }
    }

    /**
     * Writes the next row.
     *
     * @param cells one date, number or text per column; empty text for a blank cell
     */
    public void row(Object... cells) throws IOException {
      for (int i = 0; i < cells.length; i++) {
        if (cells[i] instanceof LocalDate day) {
          worksheet.value(next, i, day);
        } else if (cells[i] instanceof Number number) {
          worksheet.value(next, i, number);
        } else {
          text(i, ControlCharacters.toWhitespace(cells[i].toString()));
        }
      }
      next++;
      if (next - written == FLUSH_ROWS) {
        flush();
      }
    }

    private void text(int column, String text) {
      if (!text.isEmpty()) {
        worksheet.inlineString(
            next, column, text.substring(0, Math.min(MAX_CELL_LENGTH, text.length())));
      }
    }

    private void flush() throws IOException {
      for (int i = 0; i < columns.size() && next > written; i++) {
        worksheet
            .range(written, i, next - 1, i)
            .style()
            .format(columns.get(i).format())
            .wrapText(true)
            .verticalAlignment("top")
            .set();
      }
      worksheet.flush();
      written = next;
    }
  }
}
