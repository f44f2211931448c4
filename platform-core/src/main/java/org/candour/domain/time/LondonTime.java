package org.candour.domain.time;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Converts between instants and dates in Europe/London, allowing for daylight saving. Each day ends
 * where the next begins. Dates and times are formatted in GOV.UK style.
 */
public final class LondonTime {

  /** The time zone of every partnership in England and Wales. */
  public static final ZoneId LONDON = ZoneId.of("Europe/London");

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.UK);
  private static final List<String> MONTHS =
      Arrays.stream(Month.values())
          .map(month -> month.getDisplayName(TextStyle.FULL, Locale.UK))
          .toList();
  private static final Pattern FULL_DATE =
      Pattern.compile("(\\d \\p{Lu}\\p{Ll}{2})\\p{Ll}* (\\d{4})");
  private static final int NOON = 12;
  private static final int TWO_DIGITS = 10;
  private static final int FOUR_DIGITS = 1_000;
  private static final int FIVE_DIGITS = 10_000;

  private LondonTime() {}

  public static Instant at(LocalDate day, LocalTime time) {
    return day.atTime(time).atZone(LONDON).toInstant();
  }

  /** Returns the first instant of a day in London. */
  public static Instant startOf(LocalDate day) {
    return day.atStartOfDay(LONDON).toInstant();
  }

  /** Returns the exclusive end of a day in London, which is the start of the next. */
  public static Instant endOf(LocalDate day) {
    return startOf(day.plusDays(1));
  }

  /** Returns the date in London at an instant. */
  public static LocalDate dayOf(Instant instant) {
    return LocalDate.ofInstant(instant, LONDON);
  }

  /** Returns the last day that is in time for an exclusive deadline. */
  public static LocalDate lastDay(Instant dueBefore) {
    return dayOf(dueBefore.minusNanos(1_000));
  }

  /** Formats a date: 14 January 2026. */
  public static String format(LocalDate day) {
    int year = day.getYear();
    // a formatter is much slower, and every request formats all of a case's dates and reasons
    return year >= FOUR_DIGITS && year < FIVE_DIGITS
        ? day.getDayOfMonth() + " " + MONTHS.get(day.getMonthValue() - 1) + " " + year
        : DAY.format(day);
  }

  /** Formats a date for a margin or a narrow column: 14 Jan 2026. */
  public static String formatShort(LocalDate day) {
    return shorten(format(day));
  }

  /** Abbreviates the month of each full date in text that this class has formatted. */
  public static String shorten(String dates) {
    return FULL_DATE.matcher(dates).replaceAll("$1 $2");
  }

  /** Formats a day, such as 24 December 2026, or a range of days. */
  public static String formatDays(LocalDate from, LocalDate until) {
    return from.equals(until) ? format(from) : format(from) + " to " + format(until);
  }

  /**
   * Formats an instant, truncated to the minute: 14 January 2026 at 9:15am. In the repeated hour in
   * autumn it adds the zone name.
   */
  public static String format(Instant instant) {
    LocalDateTime local = LocalDateTime.ofInstant(instant, LONDON);
    return format(local.toLocalDate())
        + " at "
        + format(local.toLocalTime())
        + ambiguousHourSuffix(local, instant);
  }

  /** Formats an instant's time of day, truncated to the minute: 9:15am. */
  public static String formatTime(Instant instant) {
    LocalDateTime local = LocalDateTime.ofInstant(instant, LONDON);
    return format(local.toLocalTime()) + ambiguousHourSuffix(local, instant);
  }

  /** Formats a time of day: midday, 5pm. */
  public static String format(LocalTime time) {
    if (time.getMinute() == 0 && time.getHour() == 0) {
      return "midnight (the start of the day)";
    }
    if (time.getMinute() == 0 && time.getHour() == NOON) {
      return "midday";
    }
    return hour(time) + minutes(time) + (time.getHour() < NOON ? "am" : "pm");
  }

  private static int hour(LocalTime time) {
    int hour = time.getHour() % NOON;
    return hour == 0 ? NOON : hour;
  }

  private static String minutes(LocalTime time) {
    if (time.getMinute() == 0) {
      return "";
    }
    return (time.getMinute() < TWO_DIGITS ? ":0" : ":") + time.getMinute();
  }

  private static String ambiguousHourSuffix(LocalDateTime local, Instant instant) {
    if (LONDON.getRules().getValidOffsets(local).size() < 2) {
      return "";
    }
    boolean summer = LONDON.getRules().isDaylightSavings(instant);
    return summer ? " British Summer Time" : " Greenwich Mean Time";
  }
}
