package org.candour.document.write.xlsx;

/**
 * A worksheet column.
 *
 * @param width the width in characters
 * @param format the Excel number format
 */
public record SpreadsheetColumn(String heading, int width, String format) {
  /** Creates a text column, whose cells are never treated as formulas or dates. */
  public static SpreadsheetColumn text(String heading, int width) {
    return new SpreadsheetColumn(heading, width, "@");
  }

  /** Creates a sortable date column. */
  public static SpreadsheetColumn day(String heading) {
    return new SpreadsheetColumn(heading, 13, "dd/mm/yyyy");
  }

  /** Creates an integer column. */
  public static SpreadsheetColumn number(String heading) {
    return new SpreadsheetColumn(heading, 13, "0");
  }
}
