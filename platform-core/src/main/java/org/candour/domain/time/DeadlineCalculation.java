package org.candour.domain.time;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * A calculated deadline with its workings: the anchor, convention, calendar and skipped days.
 *
 * @param day the date in London on which the limit ends
 * @param tooLateFrom the first late instant, in UTC to the microsecond. For days it is the start of
 *     the next day; for hours from an exact time it is one microsecond past the full hours, since
 *     that exact moment is in time. For display use {@link #lastMoment()}
 * @param skipped the weekdays skipped (bank holidays and closures), excluding weekends
 * @param provisional whether working days were counted beyond the last published bank holiday
 * @param assumed whether hours were counted from the start of a day because the time is unknown
 */
public record DeadlineCalculation(
    EventTime anchor,
    Limit limit,
    LocalDate day,
    Instant tooLateFrom,
    List<SkippedDay> skipped,
    boolean provisional,
    boolean assumed,
    WorkingCalendar calendar) {

  public DeadlineCalculation {
    skipped = List.copyOf(skipped);
  }

  /** Creates a deadline that ends on a day regardless of working days. */
  static DeadlineCalculation endingOn(
      LocalDate day, EventTime anchor, Limit limit, WorkingCalendar calendar) {
    return new DeadlineCalculation(
        anchor, limit, day, LondonTime.endOf(day), List.of(), false, false, calendar);
  }

  public boolean isLate(Instant instant) {
    return !instant.isBefore(tooLateFrom);
  }

  /** Returns whether an event is late. One with only a date is late if the whole day is. */
  public boolean isLate(EventTime when) {
    return isLate(when.start());
  }

  /** Returns the last instant that is in time. */
  public Instant lastMoment() {
    return tooLateFrom.minus(1, ChronoUnit.MICROS);
  }

  /** Returns the first instant at which the limit is reached, for "not before" rules. */
  public Instant reached() {
    return limit.endsAtExactTime() ? lastMoment() : LondonTime.startOf(day);
  }

  /**
   * Returns whether an event is before the limit is reached. One with only a date is early if the
   * whole day is.
   */
  public boolean tooEarly(EventTime when) {
    return when.last().isBefore(reached());
  }

  /** Extends the deadline from its current end. The provisional and assumed flags carry over. */
  public DeadlineCalculation extendedBy(Limit more) {
    EventTime end = limit.endsAtExactTime() ? new AtInstant(lastMoment()) : new OnDate(day);
    DeadlineCalculation next = limit.more(more.asExtension()).from(end, calendar);
    return new DeadlineCalculation(
        next.anchor,
        next.limit,
        next.day,
        next.tooLateFrom,
        next.skipped,
        provisional || next.provisional,
        assumed || next.assumed,
        calendar);
  }

  /** Returns a copy with another calendar, without recalculating. */
  DeadlineCalculation withCalendar(WorkingCalendar other) {
    return new DeadlineCalculation(
        anchor, limit, day, tooLateFrom, skipped, provisional, assumed, other);
  }

  /** Returns the deadline and an explanation of how it was calculated. */
  public String displayText() {
    return date() + ": " + limit.explain(this) + provisionalNote();
  }

  /** Formats the deadline, with the time of day if it has one. */
  public String date() {
    return limit.endsAtExactTime() ? LondonTime.format(lastMoment()) : LondonTime.format(day);
  }

  private String provisionalNote() {
    return provisional
        ? ". Provisional: bank holidays have only been published up to "
            + LondonTime.format(calendar.knownUntil())
            + ", so this date may change"
        : "";
  }
}
