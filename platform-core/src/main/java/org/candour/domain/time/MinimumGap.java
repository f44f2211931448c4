package org.candour.domain.time;

import java.time.LocalDate;

/**
 * A minimum gap between two events, such as papers reaching a panel some working days before
 * publication. The second event may happen on the day that the gap, counted from the first, is
 * reached.
 */
public record MinimumGap(Limit gap) {

  /** Returns the earliest day for the second event, given the first. */
  public LocalDate earliest(EventTime first, WorkingCalendar calendar) {
    return gap.from(first, calendar).day();
  }

  /** Returns the latest day for the first event, given the day of the second. */
  public LocalDate latestFirst(LocalDate second, WorkingCalendar calendar) {
    long tooFew = -1;
    long enough = 0;
    while (!inTime(second.minusDays(enough), second, calendar)) {
      tooFew = enough;
      enough = 2 * enough + 1;
    }
    while (enough - tooFew > 1) {
      long middle = (enough + tooFew) / 2;
      if (inTime(second.minusDays(middle), second, calendar)) {
        enough = middle;
      } else {
        tooFew = middle;
      }
    }
    return second.minusDays(enough);
  }

  private boolean inTime(LocalDate first, LocalDate second, WorkingCalendar calendar) {
    return !earliest(new OnDate(first), calendar).isAfter(second);
  }
}
