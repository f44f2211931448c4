package org.candour.deploy.simulation;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalTime;
import org.candour.domain.time.LondonTime;

/** A clock that the simulation moves. It gains a millisecond whenever it is read. */
final class SimulatedClock implements InstantSource {
  private static final LocalTime OPENS = LocalTime.of(9, 0);
  private static final LocalTime CLOSES = LocalTime.of(17, 0);

  private Instant now;
  private boolean standing;

  SimulatedClock(LocalDate start) {
    now = at(start, OPENS);
  }

  static Instant at(LocalDate day, LocalTime time) {
    return day.atTime(time).atZone(LondonTime.LONDON).toInstant();
  }

  @Override
  public synchronized Instant instant() {
    now = standing ? now : now.plusMillis(1);
    return now;
  }

  LocalDate today() {
    return LondonTime.dayOf(instant());
  }

  void advance(Duration time) {
    advanceTo(instant().plus(time));
  }

  /** Moves on to the first office hour at or after an instant. It never goes back. */
  synchronized void advanceTo(Instant moment) {
    Instant target = moment.isAfter(now) ? moment : now;
    LocalDate day = LondonTime.dayOf(target);
    Instant opening = at(weekday(target.isAfter(at(day, CLOSES)) ? day.plusDays(1) : day), OPENS);
    now = opening.isAfter(target) ? opening : target;
  }

  /** Moves on to an instant at any hour, and does some work without gaining any time. */
  synchronized void standStillAt(Instant moment, Runnable work) {
    now = moment.isAfter(now) ? moment : now;
    standing = true;
    try {
      work.run();
    } finally {
      standing = false;
    }
  }

  /** Returns the first weekday on or after a day. */
  static LocalDate weekday(LocalDate day) {
    return day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0 ? weekday(day.plusDays(1)) : day;
  }
}
