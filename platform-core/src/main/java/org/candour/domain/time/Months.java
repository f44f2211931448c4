package org.candour.domain.time;

import java.time.LocalDate;

/**
 * A limit in calendar months, optionally plus half a month. If the target month has no such day, it
 * ends on the last: six months after 31 August is 28 February. Half a month is 15 days, added
 * afterwards.
 *
 * @param andAHalf whether half a month is added
 */
public record Months(int count, boolean andAHalf) implements Limit {

  private static final int HALF_MONTH_DAYS = 15;

  public Months {
    LimitAmounts.check(count, 0);
  }

  @Override
  public DeadlineCalculation from(EventTime anchor, WorkingCalendar calendar) {
    LocalDate whole = anchor.day().plusMonths(count);
    return DeadlineCalculation.endingOn(
        andAHalf ? whole.plusDays(HALF_MONTH_DAYS) : whole, anchor, this, calendar);
  }

  @Override
  public String displayText() {
    if (!andAHalf) {
      return LimitAmounts.format(count, "month");
    }
    return count == 0 ? "half a month" : count + " and a half months";
  }
}
