package org.candour.document.write.chart;

/** What one colour of a chart means. */
public record LegendEntry(String label, Tone tone) {

  /** Returns a decorative {@code svg} element that shows the colour. */
  public String toSvg() {
    return "<svg width=\"16\" height=\"16\" aria-hidden=\"true\"><rect width=\"16\" height=\"16\" class=\"s-grey "
        + tone.cssClass()
        + "\"/></svg>";
  }
}
