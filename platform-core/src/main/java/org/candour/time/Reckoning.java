package org.candour.time;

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
public record Reckoning(
    When anchor,
    Limit limit,
    LocalDate day,
    Instant tooLateFrom,
    List<Skipped> skipped,
    boolean provisional,
    boolean assumed,
    WorkingCalendar calendar) {

  public Reckoning {
    skipped = List.copyOf(skipped);
  }

  /** Creates a deadline that ends on a day regardless of working days. */
  static Reckoning endingOn(LocalDate day, When anchor, Limit limit, WorkingCalendar calendar) {
    return new Reckoning(anchor, limit, day, Civil.endOf(day), List.of(), false, false, calendar);
  }

  public boolean late(Instant instant) {
    return !instant.isBefore(tooLateFrom);
  }

  /** Returns whether an event is late. One with only a date is late if the whole day is. */
  public boolean late(When when) {
    return late(when.start());
  }

  /** Returns the last instant that is in time. */
  public Instant lastMoment() {
    return tooLateFrom.minus(1, ChronoUnit.MICROS);
  }

  /** Returns the first instant at which the limit is reached, for "not before" rules. */
  public Instant reached() {
    return limit.toTheMoment() ? lastMoment() : Civil.startOf(day);
  }

  /**
   * Returns whether an event is before the limit is reached. One with only a date is early if the
   * whole day is.
   */
  public boolean tooEarly(When when) {
    return when.last().isBefore(reached());
  }

  /** Extends the deadline from its current end. The provisional and assumed flags carry over. */
  public Reckoning extendedBy(Limit more) {
    When end = limit.toTheMoment() ? new At(lastMoment()) : new On(day);
    Reckoning next = limit.more(more.further()).from(end, calendar);
    return new Reckoning(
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
  Reckoning by(WorkingCalendar other) {
    return new Reckoning(anchor, limit, day, tooLateFrom, skipped, provisional, assumed, other);
  }

  /** Returns the deadline and an explanation of how it was calculated. */
  public String words() {
    return date() + ": " + limit.how(this) + unsure();
  }

  /** Formats the deadline, with the time of day if it has one. */
  public String date() {
    return limit.toTheMoment() ? Civil.words(lastMoment()) : Civil.words(day);
  }

  private String unsure() {
    return provisional
        ? ". Provisional: bank holidays are published up to "
            + Civil.words(calendar.knownUntil())
            + ", so this date may move"
        : "";
  }
}
