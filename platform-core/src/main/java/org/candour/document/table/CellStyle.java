package org.candour.document.table;

/** The parts of an Excel cell style that affect what a cell means. */
record CellStyle(int formatId, String formatCode, String fill, boolean struck, boolean concealed) {
  static final CellStyle PLAIN = new CellStyle(0, "", "", false, false);
}
