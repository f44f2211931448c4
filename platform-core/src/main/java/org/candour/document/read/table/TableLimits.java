package org.candour.document.read.table;

/**
 * How much of a file is read. What lies beyond a limit is reported, never dropped silently.
 *
 * @param rows per sheet, not counting empty rows
 * @param cells in the whole file
 * @param characters in the whole file
 */
public record TableLimits(int sheets, int rows, int columns, int cells, int characters) {
  /** Keeps the result below about 80 MB of heap. */
  public static final TableLimits DEFAULT = new TableLimits(60, 20_000, 100, 400_000, 16 << 20);
}
