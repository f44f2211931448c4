package org.candour.document.write.chart;

/** What one colour or symbol of a chart means. */
public record LegendEntry(String label, Tone tone, Symbol symbol) {

  /** The shape of a mark. */
  public enum Symbol {
    SQUARE,
    CIRCLE,
    DIAMOND
  }

  /** Creates the entry for a series of bars. */
  public LegendEntry(String label, Tone tone) {
    this(label, tone, Symbol.SQUARE);
  }

  /** Returns a decorative {@code svg} element that shows the mark. */
  public String toSvg() {
    String shape =
        switch (symbol) {
          case SQUARE -> "<rect width=\"16\" height=\"16\" class=\"s-grey ";
          case CIRCLE -> "<circle cx=\"8\" cy=\"8\" r=\"7\" class=\"";
          case DIAMOND -> "<path d=\"M8 0l8 8-8 8-8-8z\" class=\"";
        };
    return "<svg width=\"16\" height=\"16\" aria-hidden=\"true\">"
        + shape
        + tone.cssClass()
        + "\"/></svg>";
  }
}
