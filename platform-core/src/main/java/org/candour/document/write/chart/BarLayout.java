package org.candour.document.write.chart;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Lays out stacked bars and grids of bars. */
final class BarLayout {

  private static final int ROW_HEIGHT = 42;
  private static final int LABEL_GAP = 8;
  private static final int BAR_HEIGHT = 28;
  private static final double RIGHT_EDGE = 98;

  private BarLayout() {}

  static void paint(StackedBars plot, Canvas canvas) {
    List<StackedBars.Bar> bars = plot.bars();
    double left =
        canvas.labelWidth(bars.stream().flatMap(bar -> Stream.of(bar.label(), bar.detail())), 36);
    int bottom = 0;
    for (StackedBars.Bar bar : bars) {
      int height = rowHeight(canvas, left, bar.label(), bar.detail());
      int y = bottom + (height - BAR_HEIGHT) / 2;
      bottom += height;
      canvas.rowLabel(y + BAR_HEIGHT / 2, left, bar.label(), bar.detail(), false);
      paint(
          bar,
          plot.legend(),
          left,
          y,
          length(bar) == 0 ? 0 : (RIGHT_EDGE - left) / length(bar),
          canvas);
    }
    if (!plot.axis().isEmpty()) {
      bottom += Canvas.LINE_HEIGHT + 2;
      canvas.caption((left + RIGHT_EDGE) / 2, bottom, plot.axis());
    }
    canvas.setHeight(bottom + 6);
  }

  private static void paint(
      StackedBars.Bar bar,
      List<LegendEntry> legend,
      double left,
      int y,
      double unit,
      Canvas canvas) {
    double x = left;
    for (StackedBars.Part part : bar.parts()) {
      double width = part.value() * unit;
      if (width > 0) {
        Tone tone = legend.get(part.series()).tone();
        canvas.add(new Mark.Box(x, y, width, BAR_HEIGHT, tone, true));
        if (!part.text().isEmpty() && canvas.widthOf(part.text()) <= width) {
          canvas.centredText(x + width / 2, y + 19, part.text(), tone.contrast(), true);
        }
        x += width;
      }
    }
  }

  private static int rowHeight(Canvas canvas, double width, String label, String detail) {
    return Math.max(ROW_HEIGHT, canvas.labelHeight(width, label, detail) + LABEL_GAP);
  }

  private static double length(StackedBars.Bar bar) {
    return bar.parts().stream().mapToDouble(StackedBars.Part::value).sum();
  }

  static void paint(BarGrid plot, Canvas canvas) {
    double left = canvas.labelWidth(plot.lines().stream().map(BarGrid.Line::label), 42);
    double columnWidth = (100 - left) / plot.columns().size();
    long largest =
        plot.lines().stream()
            .flatMap(line -> line.values().stream())
            .mapToLong(value -> value.orElse(0))
            .reduce(1, Math::max);
    double unit = (columnWidth - canvas.widthOf(String.valueOf(largest)) - 3) / largest;
    for (int column = 0; column < plot.columns().size(); column++) {
      canvas.text(left + column * columnWidth, 16, plot.columns().get(column), Tone.INK, true);
    }
    int y = 26;
    for (BarGrid.Line line : plot.lines()) {
      canvas.add(new Mark.Stroke(0, y, 100, y));
      int height = rowHeight(canvas, left, line.label(), "");
      int middle = y + height / 2;
      canvas.rowLabel(middle, left, line.label(), "", line.highlighted());
      for (int column = 0; column < line.values().size(); column++) {
        OptionalLong value = line.values().get(column);
        double x = left + column * columnWidth;
        if (value.orElse(0) > 0) {
          double width = value.getAsLong() * unit;
          canvas.add(
              new Mark.Box(
                  x, middle - 11, width, 22, line.highlighted() ? Tone.NAVY : Tone.SKY, false));
          x += width + 1;
        }
        String text = value.isPresent() ? String.valueOf(value.getAsLong()) : Chart.WITHHELD_MARK;
        canvas.text(x, middle + 5, text, Tone.INK, line.highlighted());
      }
      y += height;
    }
    canvas.setHeight(y);
  }
}
