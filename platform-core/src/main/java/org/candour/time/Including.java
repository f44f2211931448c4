package org.candour.time;

import java.time.LocalDate;

/**
 * A limit that includes its starting day: one month from and including 10 March ends on 9 April.
 * Not supported for hours.
 */
public record Including(Limit of) implements Limit {

  public Including {
    if (of.toTheMoment() || of instanceof Before || of instanceof Including) {
      throw new IllegalArgumentException("No first day belongs to this: " + of.words());
    }
  }

  @Override
  public Reckoning from(When anchor, WorkingCalendar calendar) {
    LocalDate before = anchor.day().minusDays(1);
    Reckoning its = of.from(new On(before), calendar);
    return new Reckoning(
        anchor,
        this,
        its.day(),
        its.tooLateFrom(),
        its.skipped(),
        its.provisional(),
        false,
        calendar);
  }

  @Override
  public String words() {
    return of.words() + " with the first day";
  }

  @Override
  public String since(String event) {
    return of.words() + " from and including the day of: " + event;
  }

  @Override
  public String how(Reckoning reckoning) {
    return of.words() + " from and including " + Civil.words(reckoning.anchor().day());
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
    return new Including(of.byTheOffice());
  }
}
