package org.candour.time;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.time.temporal.TemporalAdjusters;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The days a partnership works: Monday to Friday, without the closures. It knows the bank holidays
 * only up to {@code knownUntil}; counting past that day yields a provisional date, never an error.
 *
 * @param closures weekdays not worked, with the name of the closure, in order of date; an entry for
 *     a Saturday or Sunday is dropped, since it closes nothing
 * @param knownUntil the last day for which the bank holidays have been published
 * @param office those of the closures that are the partnership's own, and no bank holidays
 * @param meetings the days on which bodies meet, by body, as far as something is counted from them
 */
public record WorkingCalendar(
    String name,
    int version,
    Map<LocalDate, String> closures,
    LocalDate knownUntil,
    Set<LocalDate> office,
    Map<String, List<LocalDate>> meetings) {

  public WorkingCalendar {
    closures = ClosedWeekdays.of(closures);
    office = Set.copyOf(office);
    meetings = Map.copyOf(meetings);
  }

  /** A calendar of working days alone. */
  public WorkingCalendar(
      String name, int version, Map<LocalDate, String> closures, LocalDate knownUntil) {
    this(name, version, closures, knownUntil, Set.of(), Map.of());
  }

  /** The same with the days on which bodies meet. */
  public WorkingCalendar meeting(Map<String, List<LocalDate>> days) {
    return new WorkingCalendar(name, version, closures, knownUntil, office, days);
  }

  /** The same as if the partnership closed its office on no day. */
  public WorkingCalendar withOfficeOpen() {
    if (office.isEmpty()) {
      return this;
    }
    Map<LocalDate, String> others = ClosedWeekdays.of(closures).without(office);
    return new WorkingCalendar(name, version, others, knownUntil, Set.of(), meetings);
  }

  /** The first day from this one on, it included, on which a body meets. */
  public Optional<LocalDate> nextMeeting(String body, LocalDate from) {
    return meetings.getOrDefault(body, List.of()).stream()
        .filter(day -> !day.isBefore(from))
        .min(Comparator.naturalOrder());
  }

  /** Whether work is done on a day. */
  public boolean works(LocalDate day) {
    return !weekend(day) && !closures.containsKey(day);
  }

  /** Why no work is done on a day: it is a Saturday, or Christmas Day; empty where it is worked. */
  public Optional<String> closed(LocalDate day) {
    return weekend(day)
        ? Optional.of(day.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.UK))
        : Optional.ofNullable(closures.get(day));
  }

  /** The day itself when it is worked, else the next that is. */
  public LocalDate onOrAfter(LocalDate day) {
    LocalDate found = day;
    while (!works(found)) {
      found = found.plusDays(1);
    }
    return found;
  }

  /** The {@code count}-th working day after a day; the day itself for none. */
  public LocalDate after(LocalDate day, int count) {
    LocalDate found = day;
    for (int counted = 0; counted < count; counted++) {
      found = onOrAfter(found.plusDays(1));
    }
    return found;
  }

  /** The closures from one day until another, the second not included, in order of date. */
  public List<Skipped> closedBetween(LocalDate from, LocalDate until) {
    return ClosedWeekdays.of(closures).between(from, until);
  }

  /**
   * This calendar with a partnership's own closure days as well, under its own name and version.
   * Where a day is closed already, the name it has stays.
   */
  public WorkingCalendar alsoClosed(String itsName, int itsVersion, Map<LocalDate, String> days) {
    Map<LocalDate, String> all = new TreeMap<>(days);
    all.putAll(closures);
    Set<LocalDate> own = new HashSet<>(days.keySet());
    own.removeAll(closures.keySet());
    own.addAll(office);
    return new WorkingCalendar(itsName, itsVersion, all, knownUntil, own, meetings);
  }

  /** Whether it is a Saturday or Sunday. */
  public static boolean weekend(LocalDate day) {
    return day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0;
  }

  /** Whether a Saturday or Sunday lies from one day until another, the second not included. */
  static boolean weekendBetween(LocalDate from, LocalDate until) {
    LocalDate first = weekend(from) ? from : from.with(TemporalAdjusters.next(DayOfWeek.SATURDAY));
    return first.isBefore(until);
  }

  /** By which a case says what it was reckoned by, so that it changes with what is counted from. */
  @Override
  public String toString() {
    String days = meetings.isEmpty() ? "" : " " + Integer.toHexString(meetings.hashCode());
    return name + " version " + version + days;
  }
}
