package org.candour.document.drawing;

import java.util.List;

/**
 * A vector drawing, in pixels from the top left. Colours are written {@code #rrggbb}.
 *
 * @param description the text alternative
 * @param shapes the shapes, from back to front
 */
public record Drawing(int width, int height, String description, List<Shape> shapes) {
  /** The colour of a fill or outline that is not painted. */
  public static final String NONE = "none";

  static final int STROKE_WIDTH = 2;

  public Drawing {
    shapes = List.copyOf(shapes);
  }

  /** Returns an {@code svg} element without styles or scripts, in which all text is escaped. */
  public String toSvg() {
    return SvgWriter.write(this);
  }

  /** Returns a PNG image on white, at up to twice the drawing's size so that it prints sharply. */
  public byte[] toPng() {
    return PngWriter.write(this);
  }

  /** One element of a drawing. */
  public sealed interface Shape {}

  public record Point(int x, int y) {}

  public record Circle(int x, int y, int radius, String fill, String stroke) implements Shape {}

  public record Polygon(List<Point> points, String fill, String stroke) implements Shape {}

  public record Line(List<Point> points, String stroke, boolean dashed) implements Shape {}

  /** A line of text, centred on {@code x} or starting there, with its baseline at {@code y}. */
  public record Label(
      int x, int y, String text, int size, boolean bold, boolean centred, String fill)
      implements Shape {}
}
