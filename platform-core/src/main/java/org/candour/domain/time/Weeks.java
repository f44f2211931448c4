package org.candour.domain.time;

/**
 * A limit in seven-day weeks. It ends on the anchor's day of the week, even if that is a
 * non-working day.
 */
public record Weeks(int count) implements Limit {

  public Weeks {
    LimitAmounts.check(count, 0);
  }

  @Override
  public DeadlineCalculation from(EventTime anchor, WorkingCalendar calendar) {
    return DeadlineCalculation.endingOn(anchor.day().plusWeeks(count), anchor, this, calendar);
  }

  @Override
  public String displayText() {
    return LimitAmounts.format(count, "week");
  }
}
