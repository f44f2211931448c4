package org.candour.document.write.chart;

import static org.candour.document.write.drawing.SvgWriter.escape;

import java.util.Locale;
import java.util.stream.Collectors;

/** Writes a laid-out chart as SVG that stretches to its container and is styled by classes. */
final class ChartSvgWriter {

  private ChartSvgWriter() {}

  static String write(Canvas canvas, String description) {
    String start =
        "<svg class=\"cd-svg\" width=\"100%\" height=\""
            + canvas.height()
            + "\" role=\"img\" aria-label=\""
            + escape(description)
            + "\">";
    return canvas.marks().stream()
        .map(ChartSvgWriter::element)
        .collect(Collectors.joining("", start, "</svg>"));
  }

  private static String element(Mark mark) {
    if (mark instanceof Mark.Box box) {
      return String.format(
          Locale.ROOT,
          "<rect x=\"%.2f%%\" y=\"%d\" width=\"%.2f%%\" height=\"%d\" class=\"%s%s\"/>",
          box.x(),
          box.y(),
          box.width(),
          box.height(),
          box.fill().cssClass(),
          box.outlined() ? " s-grey" : "");
    }
    if (mark instanceof Mark.Stroke line) {
      return String.format(
          Locale.ROOT,
          "<line x1=\"%.2f%%\" y1=\"%d\" x2=\"%.2f%%\" y2=\"%d\" class=\"s-line\"/>",
          line.x1(),
          line.y1(),
          line.x2(),
          line.y2());
    }

    Mark.Text text = (Mark.Text) mark;
    return String.format(
        Locale.ROOT,
        "<text x=\"%.2f%%\" y=\"%d\" class=\"t-s %s%s\"%s>%s</text>",
        text.x(),
        text.y(),
        text.tone().cssClass(),
        text.bold() ? " t-b" : "",
        text.centred() ? " text-anchor=\"middle\"" : "",
        escape(text.text()));
  }
}
