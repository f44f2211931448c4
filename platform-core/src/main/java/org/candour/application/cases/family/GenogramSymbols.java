package org.candour.application.cases.family;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.candour.document.write.drawing.Drawing;

/** The standard genogram symbols, and the key that explains those in use. */
final class GenogramSymbols {
  static final String INK = "#0b0c0c";
  static final String GREY = "#484949";
  static final String NAVY = "#0f385c";
  static final String WHITE = "#ffffff";
  static final int KEY_LINE_HEIGHT = 24;

  private static final String HOUSEHOLD_FILL = "#d2e2f1";
  private static final int KEY_SYMBOL_SIZE = 7;
  private static final int KEY_LETTER_WIDTH = 7;

  /** A symbol, in the order of the key. */
  enum Symbol {
    MALE("Male"),
    FEMALE("Female"),
    OTHER_SEX("Sex other or not known"),
    PREGNANCY("Pregnancy"),
    DIED("Died"),
    COUPLE("Married or parents"),
    PARTNERS("Partners"),
    SEPARATED("Separated"),
    HOUSEHOLD("Household");

    private final String label;

    Symbol(String label) {
      this.label = label;
    }
  }

  private GenogramSymbols() {}

  /** Returns a symbol centred on a point, extending {@code size} each way. */
  static List<Drawing.Shape> draw(
      Symbol symbol, int x, int y, int size, String fill, String stroke) {
    return switch (symbol) {
      case MALE -> List.of(box(x - size, y - size, x + size, y + size, fill, stroke));
      case FEMALE -> List.of(new Drawing.Circle(x, y, size, fill, stroke));
      case OTHER_SEX ->
          List.of(
              new Drawing.Polygon(
                  points(x, y - size, x + size, y, x, y + size, x - size, y), fill, stroke));
      case PREGNANCY ->
          List.of(
              new Drawing.Polygon(
                  points(x, y - size, x + size, y + size, x - size, y + size), fill, stroke));
      case DIED ->
          List.of(
              new Drawing.Line(points(x - size, y - size, x + size, y + size), stroke, false),
              new Drawing.Line(points(x + size, y - size, x - size, y + size), stroke, false));
      case COUPLE -> List.of(line(false, x - size, y, x + size, y));
      case PARTNERS -> List.of(line(true, x - size, y, x + size, y));
      case SEPARATED ->
          List.of(
              line(false, x - size, y, x + size, y),
              line(false, x - size / 2, y + size, x + size / 2, y - size));
      case HOUSEHOLD -> List.of(household(x - size, y - size, x + size, y + size));
    };
  }

  /** Adds the key below {@code top}, wrapped to a width, and returns where it ends. */
  static int drawKey(Set<Symbol> used, int top, int width, List<Drawing.Shape> shapes) {
    int x = 0;
    int y = top + KEY_LINE_HEIGHT / 2;
    for (Symbol symbol : used) {
      int length = 38 + KEY_LETTER_WIDTH * symbol.label.length();
      if (x + length > width) {
        x = 0;
        y += KEY_LINE_HEIGHT;
      }
      shapes.addAll(draw(symbol, x + 9, y, KEY_SYMBOL_SIZE, WHITE, INK));
      shapes.add(new Drawing.Label(x + 23, y + 5, symbol.label, 14, false, false, INK));
      x += length;
    }
    return y + KEY_LINE_HEIGHT / 2;
  }

  static Drawing.Shape household(int left, int top, int right, int bottom) {
    return box(left, top, right, bottom, HOUSEHOLD_FILL, Drawing.NONE);
  }

  /** Returns a line through pairs of x and y. */
  static Drawing.Shape line(boolean dashed, int... coordinates) {
    return new Drawing.Line(points(coordinates), INK, dashed);
  }

  static Drawing.Shape box(int left, int top, int right, int bottom, String fill, String stroke) {
    return new Drawing.Polygon(
        points(left, top, right, top, right, bottom, left, bottom), fill, stroke);
  }

  private static List<Drawing.Point> points(int... coordinates) {
    return IntStream.range(0, coordinates.length / 2)
        .mapToObj(index -> new Drawing.Point(coordinates[2 * index], coordinates[2 * index + 1]))
        .toList();
  }
}
