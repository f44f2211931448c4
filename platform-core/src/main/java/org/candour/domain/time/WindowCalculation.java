package org.candour.domain.time;

/** The calculated opening and closing of a time window. */
public record WindowCalculation(DeadlineCalculation opens, DeadlineCalculation closes) {

  public String explain() {
    return "Not before " + opens.displayText() + ". Not after " + closes.displayText();
  }
}
