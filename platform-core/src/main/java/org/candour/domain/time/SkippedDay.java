package org.candour.domain.time;

import java.time.LocalDate;

/**
 * A weekday that was not counted, with the reason: a bank holiday such as "Good Friday", or an
 * office closure.
 */
public record SkippedDay(LocalDate day, String why) {

  /** Formats it as: 3 April 2026 (Good Friday). */
  public String displayText() {
    return LondonTime.format(day) + " (" + why + ")";
  }
}
