package org.candour.domain.time;

/**
 * A limit in calendar days, including weekends and bank holidays. Counting starts on the day after
 * the anchor.
 */
public record Days(int count) implements Limit {

  public Days {
    LimitAmounts.check(count, 0);
  }

  @Override
  public DeadlineCalculation from(EventTime anchor, WorkingCalendar calendar) {
    return DeadlineCalculation.endingOn(anchor.day().plusDays(count), anchor, this, calendar);
  }

  @Override
  public String since(String event) {
    return count == 0 ? "on the day of: " + event : Limit.super.since(event);
  }

  @Override
  public String explain(DeadlineCalculation calculation) {
    return count == 0 ? "the day itself" : Limit.super.explain(calculation);
  }

  @Override
  public String displayText() {
    return LimitAmounts.format(count, "day");
  }
}
