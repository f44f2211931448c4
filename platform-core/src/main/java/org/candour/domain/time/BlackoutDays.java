package org.candour.domain.time;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Days on which something may not be done. Ranges are inclusive. */
public sealed interface BlackoutDays
    permits BlackoutDays.Around,
        BlackoutDays.EachYear,
        BlackoutDays.Once,
        BlackoutDays.Yearly,
        BlackoutDays.OfTheWeek {

  /** Returns whether this day is blocked. */
  boolean holds(LocalDate day);

  /** Returns the first permitted day on or after this one. */
  default LocalDate firstAllowedFrom(LocalDate day) {
    LocalDate found = day;
    while (holds(found)) {
      found = found.plusDays(1);
    }
    return found;
  }

  String displayText();

  /** Blocks the day of an event and a gap before and after it. */
  static BlackoutDays around(Limit gap, EventTime event, WorkingCalendar calendar) {
    LocalDate first = new MinimumGap(gap).latestFirst(event.day(), calendar);
    return new Around(gap, event, first, gap.from(event, calendar).day());
  }

  /** A range around an event. */
  record Around(Limit gap, EventTime event, LocalDate first, LocalDate last)
      implements BlackoutDays {
    @Override
    public boolean holds(LocalDate day) {
      return !day.isBefore(first) && !day.isAfter(last);
    }

    @Override
    public LocalDate firstAllowedFrom(LocalDate day) {
      return holds(day) ? last.plusDays(1) : day;
    }

    @Override
    public String displayText() {
      return "from "
          + LondonTime.format(first)
          + " to "
          + LondonTime.format(last)
          + ", within "
          + gap.displayText()
          + " of "
          + LondonTime.format(event.day());
    }
  }

  /** A one-off date range. */
  record Once(LocalDate first, LocalDate last) implements BlackoutDays {
    @Override
    public boolean holds(LocalDate day) {
      return !day.isBefore(first) && !day.isAfter(last);
    }

    @Override
    public LocalDate firstAllowedFrom(LocalDate day) {
      return holds(day) ? last.plusDays(1) : day;
    }

    @Override
    public String displayText() {
      return "from " + LondonTime.format(first) + " to " + LondonTime.format(last);
    }
  }

  /** A range around an event and around each of its anniversaries. */
  record Yearly(Limit gap, EventTime event, WorkingCalendar calendar) implements BlackoutDays {
    @Override
    public boolean holds(LocalDate day) {
      return near(day).findAny().isPresent();
    }

    @Override
    public LocalDate firstAllowedFrom(LocalDate day) {
      return near(day)
          .findFirst()
          .map(blackoutDays -> blackoutDays.firstAllowedFrom(day))
          .orElse(day);
    }

    private Stream<BlackoutDays> near(LocalDate day) {
      return IntStream.rangeClosed(-1, 1)
          .map(more -> day.getYear() + more - event.day().getYear())
          .filter(years -> years >= 0)
          .mapToObj(years -> around(gap, new OnDate(event.day().plusYears(years)), calendar))
          .filter(blackoutDays -> blackoutDays.holds(day));
    }

    @Override
    public String displayText() {
      return "within "
          + gap.displayText()
          + " of "
          + LondonTime.format(event.day())
          + " or of its anniversary";
    }
  }

  /**
   * Certain days of the week, or all non-working days.
   *
   * @param days empty means the calendar's non-working days
   */
  record OfTheWeek(Set<DayOfWeek> days, WorkingCalendar calendar) implements BlackoutDays {
    public OfTheWeek {
      days = Set.copyOf(days);
      if (days.size() == DayOfWeek.values().length) {
        throw new IllegalArgumentException("No day would be left");
      }
    }

    @Override
    public boolean holds(LocalDate day) {
      return days.isEmpty() ? !calendar.isWorkingDay(day) : days.contains(day.getDayOfWeek());
    }

    @Override
    public String displayText() {
      return describeDays(days);
    }

    /**
     * Describes the days: "on a Friday or a Saturday", or the phrase for non-working days if the
     * set is empty.
     */
    public static String describeDays(Set<DayOfWeek> days) {
      return days.isEmpty()
          ? "on a non-working day"
          : "on a "
              + days.stream()
                  .sorted()
                  .map(day -> day.getDisplayName(TextStyle.FULL, Locale.UK))
                  .collect(Collectors.joining(" or a "));
    }
  }

  /** An annual date range, which may span the new year. */
  record EachYear(MonthDay first, MonthDay last) implements BlackoutDays {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMMM", Locale.UK);

    @Override
    public boolean holds(LocalDate day) {
      MonthDay monthDay = MonthDay.from(day);
      boolean begun = !monthDay.isBefore(first);
      boolean open = !monthDay.isAfter(last);
      return first.isAfter(last) ? begun || open : begun && open;
    }

    @Override
    public String displayText() {
      return "from " + DAY.format(first) + " to " + DAY.format(last) + " each year";
    }
  }
}
