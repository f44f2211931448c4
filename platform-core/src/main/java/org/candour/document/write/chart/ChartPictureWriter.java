package org.candour.document.write.chart;

import java.util.ArrayList;
import java.util.List;
import org.candour.document.write.drawing.Drawing;

/** Converts a laid-out chart, with its legend, to a drawing of fixed width for a paper. */
final class ChartPictureWriter {

  private static final int WIDTH = 720;
  private static final int MARGIN = 10;
  private static final int TEXT_SIZE = 14;
  private static final int LEGEND_LINE = 24;
  private static final String GRID = "#cecece";

  private final List<Drawing.Shape> shapes = new ArrayList<>();
  private int top;

  private ChartPictureWriter() {}

  static Drawing write(Canvas canvas, List<LegendEntry> legend, String description) {
    ChartPictureWriter writer = new ChartPictureWriter();
    writer.legend(legend);
    canvas.marks().forEach(writer::draw);
    return new Drawing(
        WIDTH + 2 * MARGIN, writer.top + canvas.height() + MARGIN, description, writer.shapes);
  }

  private void legend(List<LegendEntry> legend) {
    int x = MARGIN;
    for (LegendEntry entry : legend) {
      int width = 40 + 7 * entry.label().length();
      if (x > MARGIN && x + width > WIDTH) {
        x = MARGIN;
        top += LEGEND_LINE;
      }
      rectangle(
          new Drawing.Point(x, top + 4),
          new Drawing.Point(x + 16, top + 20),
          entry.tone(),
          Drawing.NONE);
      shapes.add(
          new Drawing.Label(
              x + 22, top + 17, entry.label(), TEXT_SIZE, false, false, Tone.INK.rgb()));
      x += width;
    }
    top += legend.isEmpty() ? 0 : LEGEND_LINE + 6;
  }

  private void draw(Mark mark) {
    if (mark instanceof Mark.Box box) {
      rectangle(
          point(box.x(), box.y()),
          point(box.x() + box.width(), box.y() + box.height()),
          box.fill(),
          box.outlined() ? Tone.WHITE.rgb() : Drawing.NONE);
    } else if (mark instanceof Mark.Stroke line) {
      shapes.add(
          new Drawing.Line(
              List.of(point(line.x1(), line.y1()), point(line.x2(), line.y2())), GRID, false));

    } else if (mark instanceof Mark.Text text && !text.text().isEmpty()) {
      Drawing.Point start = point(text.x(), text.y());
      shapes.add(
          new Drawing.Label(
              start.x(),
              start.y(),
              text.text(),
              TEXT_SIZE,
              text.bold(),
              text.centred(),
              text.tone().rgb()));
    }
  }

  private void rectangle(Drawing.Point from, Drawing.Point to, Tone fill, String stroke) {
    shapes.add(
        new Drawing.Polygon(
            List.of(
                from, new Drawing.Point(to.x(), from.y()), to, new Drawing.Point(from.x(), to.y())),
            fill.rgb(),
            stroke));
  }

  private Drawing.Point point(double percent, int y) {
    return new Drawing.Point(MARGIN + (int) Math.round(percent * WIDTH / 100), top + y);
  }
}
