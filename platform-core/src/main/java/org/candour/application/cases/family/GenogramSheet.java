package org.candour.application.cases.family;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.document.write.drawing.Drawing;

/**
 * Sets families out in rows above one key. Several are framed, so that none looks like part of
 * another.
 */
final class GenogramSheet {
  private static final int MIN_WIDTH = 560;
  private static final int ROW_WIDTH = 700;
  private static final int MARGIN = 12;
  private static final String FRAME = "#b1b4b6";

  private GenogramSheet() {}

  static Drawing of(List<Drawing> families, Set<GenogramSymbols.Symbol> key) {
    int margin = families.size() > 1 ? MARGIN : 0;
    List<List<Drawing>> rows = rows(families);
    int width = rows.stream().mapToInt(row -> width(row, margin)).reduce(MIN_WIDTH, Math::max);
    List<Drawing.Shape> shapes = new ArrayList<>();
    int top = 0;
    for (List<Drawing> row : rows) {
      int left = (width - width(row, margin)) / 2;
      int bottom = top + row.stream().mapToInt(Drawing::height).max().orElse(0) + 2 * margin;
      for (Drawing family : row) {
        int right = left + family.width() + 2 * margin;
        if (margin > 0) {
          int inset = margin / 2;
          shapes.add(
              GenogramSymbols.box(
                  left + inset, top + inset, right - inset, bottom - inset, Drawing.NONE, FRAME));
        }
        shapes.addAll(family.shapesAt(left + margin, top + margin));
        left = right;
      }
      top = bottom;
    }
    int height = GenogramSymbols.drawKey(key, top + 8, width, shapes);
    return new Drawing(
        width,
        height,
        families.stream().map(Drawing::description).collect(Collectors.joining(" ")),
        shapes);
  }

  /** Rows widen with the total area, because a tall picture is shrunk to fit a page too. */
  private static List<List<Drawing>> rows(List<Drawing> families) {
    double area =
        families.stream().mapToDouble(family -> (double) family.width() * family.height()).sum();
    double limit =
        Math.max(
            Math.sqrt(area),
            families.stream().mapToInt(Drawing::width).reduce(ROW_WIDTH, Math::max));
    List<List<Drawing>> rows = new ArrayList<>();
    for (Drawing family : families) {
      if (rows.isEmpty() || width(rows.get(rows.size() - 1), MARGIN) + family.width() > limit) {
        rows.add(new ArrayList<>());
      }
      rows.get(rows.size() - 1).add(family);
    }
    return rows;
  }

  private static int width(List<Drawing> row, int margin) {
    return row.stream().mapToInt(family -> family.width() + 2 * margin).sum();
  }
}
