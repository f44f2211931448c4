package org.candour.document.read.text;

import java.util.List;

/** Where paragraphs and floating shapes may be, in points, for every word processor's format. */
final class ShapeReach {
  /** An overlap of fewer points than this hides no letter. */
  static final double GRAZE = 2;

  static final double ANY_WIDTH = Double.POSITIVE_INFINITY;

  record Span(double top, double bottom) {}

  /** A cell of an outermost table, with the span of its row and the height that it leaves spare. */
  record Box(int row, int cell, Span span, double width, double spare) {
    static final Box PAGE = new Box(-1, -1, new Span(0, 0), ANY_WIDTH, 0);
  }

  /** Where a paragraph or a floating text box is, and how far its text can extend to the right. */
  record Spot(Span span, double width, Box box) {}

  record Shape(
      int serial,
      Span reach,
      double left,
      boolean staysInCell,
      Box box,
      boolean behind,
      List<Integer> colours) {
    boolean reaches(Spot spot) {
      boolean otherCell = spot.box().cell() != box.cell();
      if (otherCell && spot.box().row() == box.row()) {
        return !staysInCell;
      }
      Span span = otherCell && spot.box().row() >= 0 ? spot.box().span() : spot.span();
      boolean clear =
          span.top() + GRAZE >= reach.bottom() + (otherCell ? box.spare() : 0)
              || span.bottom() - GRAZE <= reach.top()
              || left >= spot.width();
      return !clear;
    }
  }

  private ShapeReach() {}
}
