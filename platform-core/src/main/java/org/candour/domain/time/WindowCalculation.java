package org.candour.domain.time;

/** The calculated opening and closing of a time window. */
public record WindowCalculation(DeadlineCalculation opens, DeadlineCalculation closes) {

  public boolean tooEarly(EventTime when) {
    return opens.tooEarly(when);
  }

  public boolean isLate(EventTime when) {
    return closes.isLate(when);
  }

  /** Returns whether an event is neither too early nor too late. */
  public boolean contains(EventTime when) {
    return !tooEarly(when) && !isLate(when);
  }

  public String explain() {
    return "Not before " + opens.displayText() + ". Not after " + closes.displayText();
  }
}
