package org.candour.application.common.identifiers;

import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.domain.time.PartialDate;

/** Matches the ways in which people write a date. */
final class DatePatterns {
  private static final List<String> ORDINALS =
      List.of(
          ("first second third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth"
                  + " thirteenth fourteenth fifteenth sixteenth seventeenth eighteenth nineteenth"
                  + " twentieth")
              .split(" "));

  private static final String GAP = "[\\s\\u00a0.,/_\\\\\\p{Pd}]";
  private static final String SEPARATOR = GAP + "{1,3}";
  private static final String OPTIONAL_SEPARATOR = GAP + "{0,3}";
  private static final String BIRTH = "(?:born|birth|\\bd\\.?o\\.?b|\\bb\\.)[\\p{L}\\s:.]{0,20}?";

  private DatePatterns() {}

  /** Returns the pattern for a date. A year alone identifies nobody, so it has none. */
  static Optional<Pattern> of(PartialDate date) {
    if (date.first().getMonth() != date.last().getMonth()) {
      return Optional.empty();
    }
    String forms = date.whole() ? whole(date.first()) + "|" : "";
    return Optional.of(
        Pattern.compile(forms + monthOfBirth(date.first()), Pattern.CASE_INSENSITIVE));
  }

  /**
   * Rules out most text without compiling a pattern. Every form has the year's last two digits or
   * the month's name.
   */
  static boolean mayBeIn(String upperCase, PartialDate date) {
    LocalDate day = date.first();
    return upperCase.contains(Integer.toString(day.getYear() % 100))
        || upperCase.contains(day.getMonth().name().substring(0, 3));
  }

  /** Returns the pattern for the day itself, and not for its month. */
  static Pattern ofDay(LocalDate day) {
    return Pattern.compile(whole(day), Pattern.CASE_INSENSITIVE);
  }

  private static String whole(LocalDate date) {
    String day = "0?" + date.getDayOfMonth();
    String month = "0?" + date.getMonthValue();
    String year = year(date);
    String dayInText =
        "(?:" + day + "(?: ?(?:st|nd|rd|th))?|" + ordinal(date.getDayOfMonth()) + ")";
    String named =
        "(?:"
            + dayInText
            + OPTIONAL_SEPARATOR
            + "(?:day\\s+)?(?:of\\s+)?"
            + monthName(date)
            + "|"
            + monthName(date)
            + OPTIONAL_SEPARATOR
            + "(?:the\\s+)?"
            + dayInText
            + "(?!\\d))";
    return "(?<!\\d)(?:"
        + String.join(
            "|",
            String.join(SEPARATOR, "(?:" + day + "(?:st|nd|rd|th)?)", month, year),
            String.join(SEPARATOR, month, day, year),
            String.join(SEPARATOR, Integer.toString(date.getYear()), month, day),
            String.format(Locale.ROOT, "%1$td%1$tm%1$tY|%1$td%1$tm%1$ty|%1$tY%1$tm%1$td", date),
            named + OPTIONAL_SEPARATOR + year,
            // A birthday, unless another year shows that it is the date of something else.
            named + "(?!" + OPTIONAL_SEPARATOR + "\\d{4}|[-/]\\d\\d)")
        // A footnote number may follow a whole year.
        + ")(?:(?!\\d)|(?<=\\D"
        + date.getYear()
        + "))";
  }

  private static String monthOfBirth(LocalDate date) {
    return BIRTH
        + "(?:"
        + monthName(date)
        + "|0?"
        + date.getMonthValue()
        + ")"
        + SEPARATOR
        + "(?:of )?"
        + year(date)
        + "(?!\\d)";
  }

  private static String year(LocalDate date) {
    return String.format(Locale.ROOT, "(?:%d|['’‘]?%02d)", date.getYear(), date.getYear() % 100);
  }

  private static String monthName(LocalDate date) {
    String name = date.getMonth().name();
    String shorter = name.substring(0, 3) + (date.getMonth() == Month.SEPTEMBER ? "T?" : "");
    return "(?<!\\p{L})(?:" + name + "|" + shorter + ")(?!\\p{L})";
  }

  private static String ordinal(int day) {
    if (day <= ORDINALS.size()) {
      return "(?<![\\p{L}-]|ty )" + ORDINALS.get(day - 1);
    }
    if (day == 30) {
      return "thirtieth";
    }
    return (day > 30 ? "thirty" : "twenty") + "[ -]?" + ORDINALS.get(day % 10 - 1);
  }
}
