package org.candour.domain.time;

import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;

/**
 * A limit that ends at a time of day on its last day. An action at exactly that time is in time.
 */
public record UntilTime(Limit of, LocalTime time) implements Limit {

  public UntilTime {
    if (of.endsAtExactTime()) {
      throw new IllegalArgumentException("It ends at a moment already: " + of.displayText());
    }
  }

  @Override
  public DeadlineCalculation from(EventTime anchor, WorkingCalendar calendar) {
    DeadlineCalculation deadlineCalculation = of.from(anchor, calendar);
    Instant last = LondonTime.at(deadlineCalculation.day(), time);
    return new DeadlineCalculation(
        anchor,
        this,
        deadlineCalculation.day(),
        last.plus(1, ChronoUnit.MICROS),
        deadlineCalculation.skipped(),
        deadlineCalculation.provisional(),
        deadlineCalculation.assumed(),
        calendar);
  }

  @Override
  public String displayText() {
    return of.displayText() + ", by " + LondonTime.format(time);
  }

  @Override
  public String since(String event) {
    return of.since(event) + ", by " + LondonTime.format(time);
  }

  @Override
  public String explain(DeadlineCalculation calculation) {
    return of.explain(calculation);
  }

  @Override
  public boolean endsAtExactTime() {
    return true;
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
    return new UntilTime(of.skippingClosures(), time);
  }
}
