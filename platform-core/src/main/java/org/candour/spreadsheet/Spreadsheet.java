package org.candour.spreadsheet;

import java.io.IOException;
import java.io.OutputStream;
import java.time.LocalDate;
import java.util.List;
import org.candour.printing.LineBreaks;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Streams an Excel workbook, holding only one batch of rows in memory at a time. */
public final class Spreadsheet {
  /** The number of rows buffered before a flush. */
  private static final int TOGETHER = 500;

  /** Excel's limit on the characters in a cell. */
  private static final int LONGEST = 32_767;

  private final Workbook book;

  private Spreadsheet(OutputStream out) {
    book = new Workbook(out, "Candour", "1.0");
  }

  /** The content of a workbook. */
  @FunctionalInterface
  public interface Content {
    /** Writes the sheets in order. */
    void writeTo(Spreadsheet book) throws IOException;
  }

  /**
   * Writes a workbook. After a failure the file is left unterminated, so it cannot be mistaken for
   * a complete one.
   */
  public static void write(OutputStream out, Content content) throws IOException {
    Spreadsheet its = new Spreadsheet(out);
    content.writeTo(its);
    its.book.finish();
  }

  /** The rows of a sheet. */
  @FunctionalInterface
  public interface Rows {
    void writeTo(Sheet sheet) throws IOException;
  }

  /** Writes a sheet with a frozen header row. */
  public void sheet(String name, List<Column> columns, Rows rows) throws IOException {
    Sheet sheet = new Sheet(book.newWorksheet(name), columns);
    rows.writeTo(sheet);
    sheet.write();
    sheet.its.finish();
  }

  /** A sheet that is being written. */
  public static final class Sheet {
    private final Worksheet its;
    private final List<Column> columns;
    private int written = 1;
    private int next = 1;

    private Sheet(Worksheet its, List<Column> columns) {
      this.its = its;
      this.columns = columns;
      its.freezePane(0, 1);
      for (int i = 0; i < columns.size(); i++) {
        Column column = columns.get(i);
        its.width(i, column.width());
        its.inlineString(0, i, column.heading());
        its.style(0, i).bold().wrapText(true).verticalAlignment("top").set();
        its.style(i).format(column.format()).wrapText(true).verticalAlignment("top").set();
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
          its.value(next, i, day);
        } else if (cells[i] instanceof Number number) {
          its.value(next, i, number);
        } else {
          text(i, LineBreaks.normalize(cells[i].toString()));
        }
      }
      next++;
      if (next - written == TOGETHER) {
        write();
      }
    }

    private void text(int column, String text) {
      if (!text.isEmpty()) {
        its.inlineString(next, column, text.substring(0, Math.min(LONGEST, text.length())));
      }
    }

    private void write() throws IOException {
      for (int i = 0; i < columns.size() && next > written; i++) {
        its.range(written, i, next - 1, i)
            .style()
            .format(columns.get(i).format())
            .wrapText(true)
            .verticalAlignment("top")
            .set();
      }
      its.flush();
      written = next;
    }
  }
}
