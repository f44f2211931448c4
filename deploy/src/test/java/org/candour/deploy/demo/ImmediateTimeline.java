package org.candour.deploy.demo;

import java.time.InstantSource;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.time.LondonTime;

/** Does the demo's work at once, for a test that plays no past. */
record ImmediateTimeline(InstantSource clock) implements DemoTimeline {
  @Override
  public DemoScriptDates dates() {
    return new DemoScriptDates(
        LondonTime.dayOf(clock.instant()), BankHolidays.of(BankHolidays.ENGLAND_AND_WALES));
  }

  @Override
  public void at(String when, Runnable work) {
    work.run();
  }
}
