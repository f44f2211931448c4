package org.candour.web.sheet;

import java.util.ArrayList;
import java.util.List;

/**
 * Rows of text read from a file.
 *
 * @param name the sheet name, or empty for a file without sheets
 */
public record SheetTable(String name, List<Row> rows) {
  public SheetTable {
    rows = List.copyOf(rows);
  }

  /**
   * A row of cells.
   *
   * @param number the one-based row number shown in the spreadsheet
   */
  public record Row(int number, List<String> cells) {
    public Row {
      cells = List.copyOf(cells);
    }

    String cell(int column) {
      return column < cells.size() ? cells.get(column) : "";
    }

    /** Returns a copy with one cell replaced. */
    Row with(int column, String text) {
      List<String> all = new ArrayList<>(cells);
      while (all.size() <= column) {
        all.add("");
      }
      all.set(column, text);
      return new Row(number, all);
    }
  }

  /** Converts a zero-based column index to letters: A to Z, then AA and so on. */
  static String column(int number) {
    return number < 26
        ? Character.toString('A' + number)
        : column(number / 26 - 1) + column(number % 26);
  }
}
