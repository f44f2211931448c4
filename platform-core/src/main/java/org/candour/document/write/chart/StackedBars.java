package org.candour.document.write.chart;

import java.util.List;
import java.util.OptionalDouble;

/**
 * Horizontal bars, each made of one or more segments.
 *
 * @param legend the series, from left to right
 * @param axis the caption below the bars, or empty text
 */
public record StackedBars(List<LegendEntry> legend, List<Bar> bars, Scale scale, String axis)
    implements Plot {

  public StackedBars {
    legend = List.copyOf(legend);
    bars = List.copyOf(bars);
  }

  /** How values become lengths. */
  public enum Scale {
    /** The longest bar fills the width. Segments carry their own numbers. */
    COUNTS,
    /** Every bar fills the width. */
    SHARES,
    /** As {@link #COUNTS}, over a numbered grid. */
    MEASURED
  }

  /**
   * One bar.
   *
   * @param detail a second line below the label, or empty text
   * @param target where a dashed line crosses the bar
   * @param warning red text above the end of the bar, or empty text
   */
  public record Bar(
      String label, String detail, List<Part> parts, OptionalDouble target, String warning) {

    public Bar {
      parts = List.copyOf(parts);
    }

    public Bar(String label, String detail, List<Part> parts) {
      this(label, detail, parts, OptionalDouble.empty(), "");
    }
  }

  /**
   * A segment of a bar.
   *
   * @param series the index of its entry in the legend
   * @param text shown inside the segment if it fits
   */
  public record Part(int series, double value, String text) {}
}
