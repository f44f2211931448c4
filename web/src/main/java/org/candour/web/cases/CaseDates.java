package org.candour.web.cases;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;
import org.candour.domain.time.LondonTime;

/** The short date formats of the case and home pages. Some omit the year of a date that is near. */
public final class CaseDates {
  private static final DateTimeFormatter DAY_MONTH = pattern("d MMM");
  private static final DateTimeFormatter WEEKDAY = pattern("EEEE d MMMM");
  private static final Pattern PRINTED =
      Pattern.compile("\\b\\d{1,2} (?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) \\d{4}\\b");

  private CaseDates() {}

  /** The US locale abbreviates September to three letters, like every other month. */
  private static DateTimeFormatter pattern(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.US);
  }

  /** Formats as "5 Jan 2027". */
  public static String brief(LocalDate day) {
    return dayAndMonth(day) + " " + day.getYear();
  }

  /** Formats as "5 Jan". */
  public static String dayAndMonth(LocalDate day) {
    return DAY_MONTH.format(day);
  }

  /** Formats as "5 Jan", with the year unless the date is within a few months of today. */
  public static String brief(LocalDate day, LocalDate today) {
    return isNear(day, today) ? dayAndMonth(day) : brief(day);
  }

  /**
   * Rewrites each date in a paper's date column, such as "Target 5 Jan 2027", as {@link
   * #brief(LocalDate, LocalDate)} does. Never use it on what a user typed.
   */
  public static String briefIn(String dates, LocalDate today) {
    return PRINTED
        .matcher(LondonTime.shorten(dates))
        .replaceAll(date -> brief(LocalDate.parse(date.group(), pattern("d MMM uuuu")), today));
  }

  /** Formats as "Tuesday 5 January", with the year unless the date is near. */
  public static String full(LocalDate day, LocalDate today) {
    return WEEKDAY.format(day) + (isNear(day, today) ? "" : " " + day.getYear());
  }

  /** Formats as "5 January", with the year unless the date is near. */
  public static String inSentence(LocalDate day, LocalDate today) {
    return isNear(day, today) ? pattern("d MMMM").format(day) : LondonTime.format(day);
  }

  /** Formats as "Due today", "Due tomorrow" or "Due 28 Jan". */
  public static String due(LocalDate day, LocalDate today) {
    if (day.equals(today)) {
      return "Due today";
    }
    return day.equals(today.plusDays(1)) ? "Due tomorrow" : "Due " + brief(day, today);
  }

  private static boolean isNear(LocalDate day, LocalDate today) {
    return day.isAfter(today.minusMonths(3)) && day.isBefore(today.plusMonths(3));
  }
}
