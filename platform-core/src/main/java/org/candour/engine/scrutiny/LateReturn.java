package org.candour.engine.scrutiny;

import java.time.LocalDate;

/**
 * A date that an agency's return missed.
 *
 * @param due the date that it missed
 * @param arose the day on which that counts
 */
public record LateReturn(String step, LocalDate due, LocalDate arose, State state) {

  /** What has become of the return. */
  public enum State {
    /** It is still owed by that date. */
    OVERDUE,
    /** It never came, and its step no longer waits for it. */
    DROPPED,
    /** It came, or its agency was given a later date. */
    SENT_OR_EXTENDED
  }
}
