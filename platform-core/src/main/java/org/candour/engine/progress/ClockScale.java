package org.candour.engine.progress;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.InclusiveLimit;
import org.candour.domain.time.Limit;
import org.candour.domain.time.LimitExcludingMonths;
import org.candour.domain.time.Months;
import org.candour.domain.time.OfficeDaysCount;
import org.candour.domain.time.UntilTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.domain.time.WorkingDays;
import org.candour.engine.progress.StatutoryClock.Unit;

/**
 * Converts dates to positions on a clock, in the unit of its time limit. Days are counted back from
 * the due date, so the last is always day {@code length} whichever counting convention applies.
 */
record ClockScale(LocalDate start, LocalDate due, Unit unit, int length, WorkingCalendar calendar) {

  /**
   * Creates the scale of a deadline.
   *
   * @param due the due date, including any extension
   */
  static ClockScale of(DeadlineCalculation calculation, LocalDate due) {
    WorkingCalendar calendar = calculation.calendar();
    Limit limit = calculation.limit();
    for (Limit inner = unwrap(limit); !inner.equals(limit); inner = unwrap(limit)) {
      calendar = limit instanceof OfficeDaysCount ? calendar.withOfficeOpen() : calendar;
      limit = inner;
    }
    LocalDate start = calculation.anchor().day();
    if (limit instanceof WorkingDays days) {
      int length =
          Math.max(
              days.count() + workingDays(calculation.day(), due, calendar),
              workingDays(start, due, calendar));
      return new ClockScale(start, due, Unit.WORKING_DAY, Math.max(1, length), calendar);
    }
    if (limit instanceof Months months && months.count() > 1) {
      return new ClockScale(start, due, Unit.MONTH, monthOf(start, due), calendar);
    }
    return new ClockScale(start, due, Unit.DAY, Math.max(1, days(start, due)), calendar);
  }

  private static Limit unwrap(Limit limit) {
    if (limit instanceof OfficeDaysCount outer) {
      return outer.of();
    }
    if (limit instanceof InclusiveLimit outer) {
      return outer.of();
    }
    if (limit instanceof UntilTime outer) {
      return outer.of();
    }
    return limit instanceof LimitExcludingMonths outer ? outer.of() : limit;
  }

  /** Returns the unit that a date falls in. A non-working day counts as the working day before. */
  int position(LocalDate day) {
    return switch (unit) {
      case MONTH -> monthOf(start, day);
      case DAY -> Math.max(0, length - days(day, due));
      case WORKING_DAY ->
          Math.max(0, length - workingDays(day, due, calendar) + workingDays(due, day, calendar));
    };
  }

  /** Returns the date of day 1, or the start of month 1. */
  LocalDate firstDay() {
    LocalDate day = start;
    while (day.isBefore(due) && position(day) < 1) {
      day = day.plusDays(1);
    }
    return day;
  }

  /** Returns the share of the clock that has passed by the end of a date. */
  double elapsed(LocalDate day) {
    return clamp(
        unit == Unit.MONTH
            ? (double) days(start, day) / days(start, due)
            : (double) position(day) / length);
  }

  /** Returns where to mark a date: in the middle of its day, if the clock counts days. */
  double offset(LocalDate day) {
    return unit == Unit.MONTH ? elapsed(day) : clamp((position(day) - 0.5) / length);
  }

  private static double clamp(double share) {
    return Math.max(0, Math.min(1, share));
  }

  private static int monthOf(LocalDate start, LocalDate day) {
    int whole = Math.max(0, (int) ChronoUnit.MONTHS.between(start, day));
    return Math.max(1, start.plusMonths(whole).isBefore(day) ? whole + 1 : whole);
  }

  private static int days(LocalDate from, LocalDate until) {
    return (int) ChronoUnit.DAYS.between(from, until);
  }

  private static int workingDays(LocalDate after, LocalDate until, WorkingCalendar calendar) {
    int count = 0;
    for (LocalDate day = until; day.isAfter(after); day = day.minusDays(1)) {
      if (calendar.isWorkingDay(day)) {
        count++;
      }
    }
    return count;
  }
}
