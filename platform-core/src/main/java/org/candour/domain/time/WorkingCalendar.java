package org.candour.domain.time;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.time.temporal.TemporalAdjusters;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A partnership's working days: Monday to Friday, excluding closures. Bank holidays are published
 * only up to {@code knownUntil}; counting beyond it gives a provisional date, never an error.
 *
 * @param closures the non-working weekdays with their names, in date order; weekend entries are
 *     dropped
 * @param knownUntil the last day for which bank holidays are published
 * @param office the closures that are the partnership's own rather than bank holidays
 * @param meetings the meeting dates of the bodies that deadlines are counted from, by body
 */
public record WorkingCalendar(
    String name,
    int version,
    Map<LocalDate, String> closures,
    LocalDate knownUntil,
    Set<LocalDate> office,
    Map<String, List<MeetingDay>> meetings) {

  public WorkingCalendar {
    closures = ClosedWeekdays.of(closures);
    office = Set.copyOf(office);
    meetings = Map.copyOf(meetings);
  }

  /** Creates a calendar with no office closures or meetings. */
  public WorkingCalendar(
      String name, int version, Map<LocalDate, String> closures, LocalDate knownUntil) {
    this(name, version, closures, knownUntil, Set.of(), Map.of());
  }

  /** Returns a copy with these meeting dates. */
  public WorkingCalendar meeting(Map<String, List<MeetingDay>> days) {
    return new WorkingCalendar(name, version, closures, knownUntil, office, days);
  }

  /** Returns a copy without the office closures. */
  public WorkingCalendar withOfficeOpen() {
    if (office.isEmpty()) {
      return this;
    }
    Map<LocalDate, String> others = ClosedWeekdays.of(closures).without(office);
    return new WorkingCalendar(name, version, others, knownUntil, Set.of(), meetings);
  }

  /** The day of a meeting, and when the meeting was first put in the calendar. */
  public record MeetingDay(LocalDate day, Instant added) {}

  public boolean isWorkingDay(LocalDate day) {
    return !isWeekend(day) && !closures.containsKey(day);
  }

  /**
   * Returns why a day is not a working day, such as Saturday or Christmas Day; empty if it is one.
   */
  public Optional<String> closed(LocalDate day) {
    return isWeekend(day)
        ? Optional.of(day.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.UK))
        : Optional.ofNullable(closures.get(day));
  }

  /** Returns a sentence to append that says why a day is not a working day, or nothing if it is. */
  public String closedNotice(LocalDate day) {
    return closed(day)
        .map(why -> " " + LondonTime.format(day) + " is not a working day: " + why + ".")
        .orElse("");
  }

  /** Returns the first working day on or after this day. */
  public LocalDate onOrAfter(LocalDate day) {
    LocalDate found = day;
    while (!isWorkingDay(found)) {
      found = found.plusDays(1);
    }
    return found;
  }

  /** Returns the {@code count}-th working day after a day, or the day itself for zero. */
  public LocalDate after(LocalDate day, int count) {
    LocalDate found = day;
    for (int counted = 0; counted < count; counted++) {
      found = onOrAfter(found.plusDays(1));
    }
    return found;
  }

  /** Returns the closures in a range with an exclusive end, in date order. */
  public List<SkippedDay> closedBetween(LocalDate from, LocalDate until) {
    return ClosedWeekdays.of(closures).between(from, until);
  }

  /**
   * Returns a copy with a partnership's closures added, under a new name and version. A day that is
   * already closed keeps its name.
   */
  public WorkingCalendar withClosures(String newName, int newVersion, Map<LocalDate, String> days) {
    Map<LocalDate, String> all = new TreeMap<>(days);
    all.putAll(closures);
    Set<LocalDate> own = new HashSet<>(days.keySet());
    own.removeAll(closures.keySet());
    own.addAll(office);
    return new WorkingCalendar(newName, newVersion, all, knownUntil, own, meetings);
  }

  public static boolean isWeekend(LocalDate day) {
    return day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0;
  }

  /** Returns whether a range with an exclusive end contains a Saturday or Sunday. */
  static boolean weekendBetween(LocalDate from, LocalDate until) {
    LocalDate first =
        isWeekend(from) ? from : from.with(TemporalAdjusters.next(DayOfWeek.SATURDAY));
    return first.isBefore(until);
  }

  /**
   * Returns the identifier stored with a case's calculated deadlines. It changes when the version
   * or the meeting dates do.
   */
  @Override
  public String toString() {
    String days = meetings.isEmpty() ? "" : " " + Integer.toHexString(meetings.hashCode());
    return name + " version " + version + days;
  }
}
