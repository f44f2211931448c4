package org.candour.domain.time;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;

/** A date in London with no known time. */
public record OnDate(LocalDate day) implements EventTime {

  public OnDate {
    SupportedYears.check(day);
  }

  @Override
  public Instant start() {
    return LondonTime.startOf(day);
  }

  @Override
  public Instant last() {
    return LondonTime.endOf(day).minus(1, ChronoUnit.MICROS);
  }

  @Override
  public boolean dayOnly() {
    return true;
  }

  @Override
  public String displayText() {
    return LondonTime.format(day);
  }
}
