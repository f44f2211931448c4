package org.candour.engine.assessment;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.BackwardLimit;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.InclusiveLimit;
import org.candour.domain.time.Limit;
import org.candour.domain.time.LimitExcludingMonths;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OfficeDaysCount;
import org.candour.domain.time.UntilTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.domain.time.WorkingDays;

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
  public Optional<String> at(EventTime when) {
    if (when.start().isBefore(tooLateFrom)) {
      return Optional.empty();
    }
    LocalDate last = LondonTime.dayOf(tooLateFrom.minus(1, ChronoUnit.MICROS));
    long hours = Duration.between(tooLateFrom, when.start()).toHours();
    if (unit.filter(Limit::endsAtExactTime).isPresent() && !when.dayOnly() && hours < MOST_HOURS) {
      return Optional.of(displayText(hours, "hour"));
    }
    return Optional.of(
        unit.filter(Lateness::countsWorkingDays).isPresent()
            ? displayText(
                workingDaysBetween(last, when.day(), calendarFor(unit.get(), calendar)),
                "working day")
            : displayText(ChronoUnit.DAYS.between(last, when.day()), "day"));
  }

  /**
   * Words lateness for a tag, such as "2 working days overdue". Less than one unit is left unsaid.
   *
   * @param target whether the date is only a target, which is never overdue
   */
  public static String label(Optional<String> lateBy, boolean target) {
    return Sentence.capitalise(
        lateBy.filter(by -> Character.isDigit(by.charAt(0))).map(by -> by + " ").orElse("")
            + (target ? "past target" : "overdue"));
  }

  /** Returns the unit that a limit shape counts in, if it has a single one. */
  public static Optional<Limit> unit(TimeLimitShape shape) {
    if (shape instanceof TimeLimitShape.Within within) {
      return Optional.of(within.limit());
    }
    if (shape instanceof TimeLimitShape.Between between) {
      return Optional.of(between.window().closes());
    }
    if (shape instanceof TimeLimitShape.Ahead ahead) {
      return Optional.of(ahead.gap().gap());
    }
    return shape instanceof TimeLimitShape.Earliest earliest
            && earliest.of().stream()
                    .map(within -> countsWorkingDays(within.limit()))
                    .distinct()
                    .count()
                == 1
        ? Optional.of(earliest.of().get(0).limit())
        : Optional.empty();
  }

  /** A limit that office closures do not move also counts them as days late. */
  private static WorkingCalendar calendarFor(Limit limit, WorkingCalendar calendar) {
    return limit.equals(limit.skippingClosures()) ? calendar : calendar.withOfficeOpen();
  }

  private static boolean countsWorkingDays(Limit limit) {
    return limit instanceof WorkingDays
        || limit instanceof OfficeDaysCount
        || (limit instanceof BackwardLimit before && countsWorkingDays(before.gap()))
        || (limit instanceof LimitExcludingMonths left && countsWorkingDays(left.of()))
        || (limit instanceof InclusiveLimit inclusiveLimit
            && countsWorkingDays(inclusiveLimit.of()))
        || (limit instanceof UntilTime untilTime && countsWorkingDays(untilTime.of()));
  }

  private static long workingDaysBetween(
      LocalDate last, LocalDate until, WorkingCalendar calendar) {
    return last.isBefore(until)
        ? last.plusDays(1).datesUntil(until.plusDays(1)).filter(calendar::isWorkingDay).count()
        : 0;
  }

  private static String displayText(long count, String unit) {
    return count == 0 ? "less than 1 " + unit : Plural.count(count, unit);
  }
}
