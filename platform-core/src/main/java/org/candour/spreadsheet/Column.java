package org.candour.spreadsheet;

/**
 * A worksheet column.
 *
 * @param width the width in characters
 * @param format the Excel number format
 */
public record Column(String heading, int width, String format) {
  /** Creates a text column, whose cells are never treated as formulas or dates. */
  public static Column text(String heading, int width) {
    return new Column(heading, width, "@");
  }

  /** Creates a sortable date column. */
  public static Column day(String heading) {
    return new Column(heading, 13, "dd/mm/yyyy");
  }

  /** Creates an integer column. */
  public static Column number(String heading) {
    return new Column(heading, 13, "0");
  }
}
