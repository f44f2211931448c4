package org.candour.domain.time;

import java.time.LocalDate;

/**
 * A limit that includes its starting day: one month from and including 10 March ends on 9 April.
 * Not supported for hours.
 */
public record InclusiveLimit(Limit of) implements Limit {

  public InclusiveLimit {
    if (of.endsAtExactTime() || of instanceof BackwardLimit || of instanceof InclusiveLimit) {
      throw new IllegalArgumentException("No first day belongs to this: " + of.displayText());
    }
  }

  @Override
  public DeadlineCalculation from(EventTime anchor, WorkingCalendar calendar) {
    LocalDate before = anchor.day().minusDays(1);
    DeadlineCalculation deadlineCalculation = of.from(new OnDate(before), calendar);
    return new DeadlineCalculation(
        anchor,
        this,
        deadlineCalculation.day(),
        deadlineCalculation.tooLateFrom(),
        deadlineCalculation.skipped(),
        deadlineCalculation.provisional(),
        false,
        calendar);
  }

  @Override
  public String displayText() {
    return of.displayText() + " with the first day";
  }

  @Override
  public String since(String event) {
    return of.displayText() + " from and including the day of: " + event;
  }

  @Override
  public String explain(DeadlineCalculation calculation) {
    return of.displayText()
        + " from and including "
        + LondonTime.format(calculation.anchor().day());
  }

  @Override
  public Limit asExtension() {
    return of.asExtension();
  }

  @Override
  public Limit more(Limit further) {
    return of.more(further);
  }

  @Override
  public Limit skippingClosures() {
    return new InclusiveLimit(of.skippingClosures());
  }
}
