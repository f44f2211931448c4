package org.candour.application.work.worklist;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.time.LondonTime;

/** Finds a date of birth in a search query, such as 14/5/2019 or 14 May 2019. */
final class BirthDateQuery {
  private static final Pattern DAY =
      Pattern.compile("\\b(\\d{1,2})[ ./-]+(\\d{1,2}|\\p{L}{3,9})[ ./-]+(\\d{4})\\b");

  private static final List<String> MONTHS =
      List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");

  private BirthDateQuery() {}

  /** Returns the date in the format in which it is stored. */
  static Optional<String> find(String typed) {
    return date(typed).map(LondonTime::format);
  }

  static Optional<LocalDate> date(String typed) {
    Matcher day = DAY.matcher(typed);
    return day.find() ? day(day) : Optional.empty();
  }

  /** Returns the query without the date. */
  static String withoutDate(String typed) {
    return find(typed).isPresent() ? DAY.matcher(typed).replaceFirst(" ") : typed;
  }

  private static Optional<LocalDate> day(Matcher typed) {
    String month = typed.group(2).toLowerCase(Locale.ROOT);
    try {
      return Optional.of(
          LocalDate.of(
              Integer.parseInt(typed.group(3)),
              Character.isDigit(month.charAt(0))
                  ? Integer.parseInt(month)
                  : MONTHS.indexOf(month.substring(0, 3)) + 1,
              Integer.parseInt(typed.group(1))));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
