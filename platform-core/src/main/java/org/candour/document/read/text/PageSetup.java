package org.candour.document.read.text;

/** The largest page and left margin of a document's sections, in points. */
final class PageSetup {
  boolean hasColumns;
  private double width;
  private double height;
  private double leftMargin;

  /** Takes in a section's lengths, each of which is 0 if it is not given. */
  void include(double pageWidth, double pageHeight, double margin) {
    width = Math.max(width, pageWidth);
    height = Math.max(height, pageHeight);
    leftMargin = Math.max(leftMargin, margin);
  }

  double height() {
    return height > 0 ? height : 842;
  }

  boolean isOffPage(double indent) {
    return isOffPage(indent, leftMargin > 0 ? leftMargin : 72, width > 0 ? width : 595);
  }

  /** Whether text with this indent starts well beyond an edge of the page. */
  static boolean isOffPage(double indent, double leftMargin, double width) {
    return indent < -2 * leftMargin || indent > width;
  }
}
