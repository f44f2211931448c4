package org.candour.document.write.drawing;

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

  /** Returns the shapes with their origin moved to a point, to be part of a larger drawing. */
  public List<Shape> shapesAt(int x, int y) {
    return shapes.stream().map(shape -> moved(shape, x, y)).toList();
  }

  private static Shape moved(Shape shape, int x, int y) {
    if (shape instanceof Circle circle) {
      return new Circle(circle.x + x, circle.y + y, circle.radius, circle.fill, circle.stroke);
    }
    if (shape instanceof Polygon polygon) {
      return new Polygon(moved(polygon.points, x, y), polygon.fill, polygon.stroke);
    }
    if (shape instanceof Line line) {
      return new Line(moved(line.points, x, y), line.stroke, line.dashed);
    }
    Label label = (Label) shape;
    return new Label(
        label.x + x, label.y + y, label.text, label.size, label.bold, label.centred, label.fill);
  }

  private static List<Point> moved(List<Point> points, int x, int y) {
    return points.stream().map(point -> new Point(point.x + x, point.y + y)).toList();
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
