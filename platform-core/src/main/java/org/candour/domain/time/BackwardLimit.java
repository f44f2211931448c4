package org.candour.domain.time;

import java.time.LocalDate;

/**
 * A limit counted backwards: the last day that leaves at least this gap before a future event. Not
 * supported for hours.
 */
public record BackwardLimit(Limit gap) implements Limit {

  public BackwardLimit {
    if (gap.endsAtExactTime() || gap instanceof BackwardLimit) {
      throw new IllegalArgumentException("Not counted back: " + gap.displayText());
    }
  }

  @Override
  public DeadlineCalculation from(EventTime anchor, WorkingCalendar calendar) {
    LocalDate day = new MinimumGap(gap).latestFirst(anchor.day(), calendar);
    DeadlineCalculation on = gap.from(new OnDate(day), calendar);
    return new DeadlineCalculation(
        anchor,
        this,
        day,
        LondonTime.endOf(day),
        on.skipped(),
        on.provisional() || (usesWorkingDays() && anchor.day().isAfter(calendar.knownUntil())),
        false,
        calendar);
  }

  private boolean usesWorkingDays() {
    return gap.skippingClosures() instanceof WorkingDays;
  }

  @Override
  public String displayText() {
    return gap.displayText() + " before";
  }

  @Override
  public String since(String event) {
    return gap.displayText() + " before " + event;
  }

  @Override
  public String explain(DeadlineCalculation calculation) {
    LocalDate end = calculation.anchor().day();
    return since(LondonTime.format(end))
        + (usesWorkingDays()
            ? WorkingDays.describeSkipped(calculation.day().plusDays(1), end, calculation.skipped())
            : "");
  }

  @Override
  public Limit skippingClosures() {
    return new BackwardLimit(gap.skippingClosures());
  }
}
