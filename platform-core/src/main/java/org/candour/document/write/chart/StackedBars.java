package org.candour.document.write.chart;

import java.util.List;

/**
 * Horizontal bars that each fill the width, divided into shares.
 *
 * @param legend the series, from left to right
 * @param axis the caption below the bars, or empty text
 */
public record StackedBars(List<LegendEntry> legend, List<Bar> bars, String axis) implements Plot {

  public StackedBars {
    legend = List.copyOf(legend);
    bars = List.copyOf(bars);
  }

  /**
   * One bar.
   *
   * @param detail a second line below the label, or empty text
   */
  public record Bar(String label, String detail, List<Part> parts) {

    public Bar {
      parts = List.copyOf(parts);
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
