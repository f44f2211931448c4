package org.candour.document.write.drawing;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.candour.document.ControlCharacters;

/** Writes a drawing as SVG. It uses attributes only, which the Content Security Policy allows. */
public final class SvgWriter {
  private SvgWriter() {}

  static String write(Drawing drawing) {
    String start =
        format(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%1$d\" height=\"%2$d\""
                + " viewBox=\"0 0 %1$d %2$d\" role=\"img\" aria-label=\"%3$s\" stroke-width=\"%4$d\""
                + " font-family=\"Arial, Helvetica, sans-serif\">",
            drawing.width(), drawing.height(), escape(drawing.description()), Drawing.STROKE_WIDTH);
    return drawing.shapes().stream()
        .map(SvgWriter::element)
        .collect(Collectors.joining("\n", start, "</svg>"));
  }

  private static String element(Drawing.Shape shape) {
    if (shape instanceof Drawing.Circle circle) {
      return format(
          "<circle cx=\"%d\" cy=\"%d\" r=\"%d\" fill=\"%s\" stroke=\"%s\"/>",
          circle.x(), circle.y(), circle.radius(), circle.fill(), circle.stroke());
    }
    if (shape instanceof Drawing.Polygon polygon) {
      return format(
          "<polygon points=\"%s\" fill=\"%s\" stroke=\"%s\"/>",
          points(polygon.points()), polygon.fill(), polygon.stroke());
    }
    if (shape instanceof Drawing.Line line) {
      return format(
          "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\"%s/>",
          points(line.points()), line.stroke(), line.dashed() ? " stroke-dasharray=\"6 4\"" : "");
    }
    Drawing.Label label = (Drawing.Label) shape;
    return format(
        "<text x=\"%d\" y=\"%d\" font-size=\"%d\" fill=\"%s\"%s%s>%s</text>",
        label.x(),
        label.y(),
        label.size(),
        label.fill(),
        label.bold() ? " font-weight=\"bold\"" : "",
        label.centred() ? " text-anchor=\"middle\"" : "",
        escape(label.text()));
  }

  private static String points(List<Drawing.Point> points) {
    return points.stream()
        .map(point -> point.x() + "," + point.y())
        .collect(Collectors.joining(" "));
  }

  public static String escape(String text) {
    return ControlCharacters.toWhitespace(text)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private static String format(String template, Object... values) {
    return String.format(Locale.ROOT, template, values);
  }
}
