package org.candour.time;

/** The calculated opening and closing of a time window. */
public record WindowReckoning(Reckoning opens, Reckoning closes) {

  public boolean tooEarly(When when) {
    return opens.tooEarly(when);
  }

  public boolean late(When when) {
    return closes.late(when);
  }

  /** Returns whether an event is neither too early nor too late. */
  public boolean holds(When when) {
    return !tooEarly(when) && !late(when);
  }

  public String words() {
    return "Not before " + opens.words() + ". Not after " + closes.words();
  }
}
