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
   * @param total what its shares are of, so that they keep their length beside withheld segments; 0
   *     if that is not known
   */
  public record Bar(
      String label,
      String detail,
      List<Part> parts,
      OptionalDouble target,
      String warning,
      double total) {

    public Bar {
      parts = List.copyOf(parts);
    }

    public Bar(
        String label, String detail, List<Part> parts, OptionalDouble target, String warning) {
      this(label, detail, parts, target, warning, 0);
    }

    public Bar(String label, String detail, List<Part> parts) {
      this(label, detail, parts, OptionalDouble.empty(), "");
    }

    public Bar outOf(double whole) {
      return new Bar(label, detail, parts, target, warning, whole);
    }
  }

  /**
   * A segment of a bar.
   *
   * @param series the index of its entry in the legend
   * @param value empty if it is withheld, in which case the segment has a fixed length
   * @param text shown inside the segment if it fits
   */
  public record Part(int series, OptionalDouble value, String text) {

    public Part(int series, double value, String text) {
      this(series, OptionalDouble.of(value), text);
    }

    public static Part withheld(int series) {
      return new Part(series, OptionalDouble.empty(), Chart.WITHHELD_MARK);
    }
  }
}
