package org.candour.document.write.chart;

import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lays out a dot plot. Dots that share a column are stacked, and a tall stack is numbered. */
final class DotLayout {

  private static final int MAX_COLUMNS = 30;
  private static final int MAX_STACK = 8;

  private final Canvas canvas;
  private final double left;
  private final int first;
  private final int last;
  private final int valuesPerColumn;
  private final int radius;

  private DotLayout(DotPlot plot, Canvas canvas) {
    this.canvas = canvas;
    left =
        canvas.labelWidth(
            plot.lanes().stream().flatMap(lane -> Stream.of(lane.label(), lane.detail())), 28);
    IntSummaryStatistics values =
        plot.lanes().stream()
            .flatMapToInt(
                lane ->
                    IntStream.concat(
                        lane.dots().stream().mapToInt(DotPlot.Dot::value), lane.limit().stream()))
            .summaryStatistics();
    first =
        values.getCount() == 0 ? 0 : Math.max(Math.min(0, values.getMin()), values.getMin() - 1);
    last = values.getCount() == 0 ? 10 : Math.max(values.getMax() + 2, first + 8);
    valuesPerColumn = (last - first) / (canvas.isNarrow() ? MAX_COLUMNS / 2 : MAX_COLUMNS) + 1;
    radius = !canvas.isNarrow() && plot.lanes().size() == 1 && last - first < 18 ? 11 : 6;
  }

  static void paint(DotPlot plot, Canvas canvas) {
    DotLayout layout = new DotLayout(plot, canvas);
    int y = 0;
    for (DotPlot.Lane lane : plot.lanes()) {
      y = layout.paint(lane, y) + 6;
    }
    int interval = canvas.tickInterval(layout.last - layout.first);
    for (int tick = layout.first; tick <= layout.last; tick++) {
      if (tick % interval == 0) {
        canvas.centredText(layout.x(tick), y + 12, String.valueOf(tick), Tone.GREY, false);
      }
    }
    canvas.caption((layout.left + 100) / 2, y + 32, plot.axis());
    canvas.setHeight(y + 38);
  }

  /** Paints a lane and returns the height of its base line. */
  private int paint(DotPlot.Lane lane, int top) {
    // Columns are aligned to the limit, so that none has values on both sides of it.
    int origin = lane.limit().orElse(first - 1) + 1;
    Map<Integer, List<DotPlot.Dot>> columns =
        lane.dots().stream()
            .sorted(Comparator.comparing(DotPlot.Dot::late).reversed())
            .collect(
                Collectors.groupingBy(
                    dot -> Math.floorDiv(dot.value() - origin, valuesPerColumn),
                    TreeMap::new,
                    Collectors.toList()));
    int tallest = columns.values().stream().mapToInt(List::size).max().orElse(0);
    int pitch = 2 * radius + 3;
    int base =
        top
            + Math.max(52, 26 + pitch * Math.min(tallest, MAX_STACK))
            + (tallest > MAX_STACK ? Canvas.LINE_HEIGHT : 0);
    double labelX = left + 1;
    if (lane.limit().isPresent()) {
      double limit = x(lane.limit().getAsInt() + 0.5);
      canvas.add(new Mark.Box(limit, top, 100 - limit, base - top, Tone.CREAM, false));
      canvas.add(new Mark.Stroke(limit, top, limit, base, true));
      double width = canvas.widthOf(lane.limitLabel());
      labelX = limit + width + 1 < 100 ? limit + 1 : Math.max(left, limit - width - 1);
    }
    canvas.text(labelX, top + 16, lane.limitLabel(), Tone.INK, true);
    canvas.add(new Mark.Stroke(left, base, 100, base, false));
    if (!lane.label().isEmpty()) {
      canvas.rowLabel((top + base) / 2, left, lane.label(), lane.detail(), true);
    }
    columns.forEach(
        (column, dots) -> {
          double middle = origin + column * valuesPerColumn + (valuesPerColumn - 1) / 2.0;
          stack(x(Math.max(first, Math.min(last, middle))), base - radius - 3, pitch, dots);
        });
    return base;
  }

  private void stack(double x, int bottom, int pitch, List<DotPlot.Dot> dots) {
    for (int level = 0; level < Math.min(dots.size(), MAX_STACK); level++) {
      LegendEntry kind = dots.get(level).late() ? DotPlot.LATE : DotPlot.ON_TIME;
      canvas.add(new Mark.Spot(x, bottom - level * pitch, radius, kind));
    }
    if (dots.size() > MAX_STACK) {
      canvas.centredText(
          x, bottom - MAX_STACK * pitch + 3, String.valueOf(dots.size()), Tone.INK, true);
    }
  }

  private double x(double value) {
    return left + (100 - left) * (value - first + 0.5) / (last - first + 1);
  }
}
