package org.candour.domain.time;

import java.time.LocalDate;
import java.util.Map;

/**
 * A period from when one limit is reached until another ends, inclusive. A window that closes
 * before it opens, counted from an ordinary Monday, is rejected.
 */
public record TimeWindow(Limit opens, Limit closes) {

  private static final OnDate MONDAY = new OnDate(LocalDate.of(2001, 1, 1));
  private static final WorkingCalendar ORDINARY =
      new WorkingCalendar("no bank holidays", 1, Map.of(), LocalDate.MAX);

  public TimeWindow {
    DeadlineCalculation end = closes.from(MONDAY, ORDINARY);
    if (end.isLate(opens.from(MONDAY, ORDINARY).reached())) {
      throw new IllegalArgumentException(
          "A window cannot close ("
              + closes.displayText()
              + ") before it opens ("
              + opens.displayText()
              + ")");
    }
  }

  /** Calculates both ends from the same anchor. */
  public WindowCalculation from(EventTime anchor, WorkingCalendar calendar) {
    return new WindowCalculation(opens.from(anchor, calendar), closes.from(anchor, calendar));
  }

  public String displayText() {
    return "between " + opens.displayText() + " and " + closes.displayText();
  }
}
