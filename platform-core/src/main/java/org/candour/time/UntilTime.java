package org.candour.time;

import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;

/**
 * A limit that ends at a time of day on its last day. An action at exactly that time is in time.
 */
public record UntilTime(Limit of, LocalTime time) implements Limit {

  public UntilTime {
    if (of.toTheMoment()) {
      throw new IllegalArgumentException("It ends at a moment already: " + of.words());
    }
  }

  @Override
  public Reckoning from(When anchor, WorkingCalendar calendar) {
    Reckoning its = of.from(anchor, calendar);
    Instant last = its.day().atTime(time).atZone(Civil.LONDON).toInstant();
    return new Reckoning(
        anchor,
        this,
        its.day(),
        last.plus(1, ChronoUnit.MICROS),
        its.skipped(),
        its.provisional(),
        its.assumed(),
        calendar);
  }

  @Override
  public String words() {
    return of.words() + ", by " + Civil.words(time);
  }

  @Override
  public String since(String event) {
    return of.since(event) + ", by " + Civil.words(time);
  }

  @Override
  public String how(Reckoning reckoning) {
    return of.how(reckoning);
  }

  @Override
  public boolean toTheMoment() {
    return true;
  }

  @Override
  public Limit further() {
    return of.further();
  }

  @Override
  public Limit more(Limit further) {
    return of.more(further);
  }

  @Override
  public Limit byTheOffice() {
    return new UntilTime(of.byTheOffice(), time);
  }
}
