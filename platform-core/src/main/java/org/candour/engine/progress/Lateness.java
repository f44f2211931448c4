package org.candour.engine.progress;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.candour.pathway.Shape;
import org.candour.time.Before;
import org.candour.time.Civil;
import org.candour.time.Including;
import org.candour.time.Limit;
import org.candour.time.NotCounting;
import org.candour.time.OfficeDaysCount;
import org.candour.time.Reckoning;
import org.candour.time.UntilTime;
import org.candour.time.When;
import org.candour.time.WorkingCalendar;
import org.candour.time.WorkingDays;

/**
 * Describes lateness in the unit of the limit: a limit in working days is missed by working days.
 *
 * @param unit the limit that supplies the unit; empty for calendar days
 * @param tooLateFrom the first instant that counts as late
 */
public record Lateness(Optional<Limit> unit, Instant tooLateFrom, WorkingCalendar calendar) {
  /** Beyond this many hours, lateness is shown in days. */
  private static final int MOST_HOURS = 72;

  /** Describes the lateness at this time, such as "1 working day". Empty if it is not late. */
  public Optional<String> at(When when) {
    if (when.start().isBefore(tooLateFrom)) {
      return Optional.empty();
    }
    LocalDate last = Civil.dayOf(tooLateFrom.minus(1, ChronoUnit.MICROS));
    long hours = Duration.between(tooLateFrom, when.start()).toHours();
    if (unit.filter(Limit::toTheMoment).isPresent() && !when.dayOnly() && hours < MOST_HOURS) {
      return Optional.of(words(hours, "hour"));
    }
    return Optional.of(
        unit.filter(Lateness::working).isPresent()
            ? words(worked(last, when.day(), calendar), "working day")
            : words(ChronoUnit.DAYS.between(last, when.day()), "day"));
  }

  /** Returns the unit that a limit shape counts in, if it has a single one. */
  public static Optional<Limit> unit(Shape shape) {
    if (shape instanceof Shape.Within within) {
      return Optional.of(within.limit());
    }
    if (shape instanceof Shape.Between between) {
      return Optional.of(between.window().closes());
    }
    if (shape instanceof Shape.Ahead ahead) {
      return Optional.of(ahead.gap().gap());
    }
    return shape instanceof Shape.Earliest earliest
            && earliest.of().stream().map(its -> working(its.limit())).distinct().count() == 1
        ? Optional.of(earliest.of().get(0).limit())
        : Optional.empty();
  }

  private static boolean working(Limit limit) {
    return limit instanceof WorkingDays
        || limit instanceof OfficeDaysCount
        || (limit instanceof Before before && working(before.gap()))
        || (limit instanceof NotCounting left && working(left.of()))
        || (limit instanceof Including its && working(its.of()))
        || (limit instanceof UntilTime its && working(its.of()));
  }

  /**
   * Describes progress in the unit of the limit, such as "Day 14 of 15 working days". Empty for a
   * limit that counts hours, counts backwards or has not started.
   *
   * @param due the due date, including any extension
   */
  static Optional<String> dayOf(Reckoning its, LocalDate due, LocalDate today) {
    Limit limit = its.limit() instanceof Including including ? including.of() : its.limit();
    boolean working = working(limit);
    long left = between(today, due, working, its.calendar());
    long all =
        limit instanceof WorkingDays days && due.equals(its.day())
            ? days.count()
            : between(its.anchor().day(), due, working, its.calendar());
    return limit.toTheMoment() || limit instanceof Before || left > all || today.isAfter(due)
        ? Optional.empty()
        : Optional.of("Day " + (all - left) + " of " + words(all, working ? "working day" : "day"));
  }

  private static long between(
      LocalDate from, LocalDate until, boolean working, WorkingCalendar calendar) {
    return working
        ? worked(from, until, calendar)
        : Math.max(0, ChronoUnit.DAYS.between(from, until));
  }

  private static long worked(LocalDate last, LocalDate until, WorkingCalendar calendar) {
    return last.isBefore(until)
        ? last.plusDays(1).datesUntil(until.plusDays(1)).filter(calendar::works).count()
        : 0;
  }

  private static String words(long count, String unit) {
    return count == 0 ? "less than 1 " + unit : count + " " + unit + (count == 1 ? "" : "s");
  }
}
