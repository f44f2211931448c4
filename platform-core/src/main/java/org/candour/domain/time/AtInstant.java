package org.candour.domain.time;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;

/**
 * An exact time, in UTC. It is truncated to microseconds, the precision of storage, so that it
 * reads back unchanged.
 */
public record AtInstant(Instant instant) implements EventTime {

  public AtInstant {
    SupportedYears.check(instant);
    instant = instant.truncatedTo(ChronoUnit.MICROS);
  }

  @Override
  public LocalDate day() {
    return LondonTime.dayOf(instant);
  }

  @Override
  public Instant start() {
    return instant;
  }

  @Override
  public Instant last() {
    return instant;
  }

  @Override
  public boolean dayOnly() {
    return false;
  }

  @Override
  public String displayText() {
    return LondonTime.format(instant);
  }
}
