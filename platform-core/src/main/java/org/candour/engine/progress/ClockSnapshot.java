package org.candour.engine.progress;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;

/**
 * The parts of a {@link StatutoryClock} that do not change as time passes, so that a list can store
 * it and show it on a later day.
 *
 * @param steps as in {@link StatutoryClock}
 * @param dueBefore the first instant that counts as late
 * @param target whether the limit is only a target
 * @param countsClosures whether days on which only the office is closed count as working days
 */
public record ClockSnapshot(
    String caption,
    List<String> steps,
    LocalDate start,
    Instant dueBefore,
    StatutoryClock.Unit unit,
    int length,
    boolean target,
    boolean countsClosures) {

  /** Takes the snapshot of a running clock. */
  public static ClockSnapshot of(StatutoryClock clock) {
    DeadlineCalculation calculation = clock.deadline().calculation().orElseThrow();
    return new ClockSnapshot(
        clock.caption(),
        clock.steps(),
        clock.start(),
        clock.deadline().dueBefore().orElseThrow(),
        clock.unit(),
        clock.length(),
        clock.deadline().target(),
        !ClockScale.of(calculation, clock.due()).calendar().equals(calculation.calendar()));
  }

  public LocalDate due() {
    return LondonTime.lastDay(dueBefore);
  }

  /** Reads the clock at an instant. */
  public Reading at(Instant now, WorkingCalendar calendar) {
    ClockScale scale =
        new ClockScale(
            start, due(), unit, length, countsClosures ? calendar.withOfficeOpen() : calendar);
    LocalDate today = LondonTime.dayOf(now);
    return new Reading(
        this,
        scale.position(today),
        scale.elapsed(today),
        DueDates.hasPassed(dueBefore, now),
        scale.firstDay());
  }

  /** A clock at one instant. The components are as in {@link StatutoryClock}. */
  public record Reading(
      ClockSnapshot clock, int position, double elapsed, boolean passed, LocalDate firstDay) {}
}
