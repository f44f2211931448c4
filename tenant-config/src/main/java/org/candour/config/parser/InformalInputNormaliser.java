package org.candour.config.parser;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts informally written dates and amounts to the notation of the framework language. */
public final class InformalInputNormaliser {
  private static final Pattern DAY =
      Pattern.compile("(\\d{1,2})(?:st|nd|rd|th)?[ ./-]+(\\p{L}{3,9}|\\d{1,2})[ ./-]+(\\d{4})");
  private static final List<String> MONTHS =
      List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");

  /** The numbers up to twenty, each at its own index. */
  public static final List<String> NUMBER_WORDS =
      List.of(
          "zero",
          "one",
          "two",
          "three",
          "four",
          "five",
          "six",
          "seven",
          "eight",
          "nine",
          "ten",
          "eleven",
          "twelve",
          "thirteen",
          "fourteen",
          "fifteen",
          "sixteen",
          "seventeen",
          "eighteen",
          "nineteen",
          "twenty");

  private static final Map<String, String> UNITS =
      Map.of(
          "(business|work|office|week) ?days?", "working days",
          "(calendar|consecutive) days?", "days",
          "\\b(a|1) fortnight", "2 weeks",
          "\\b(a|1) year|\\b12 months?", "12 months",
          "\\b2 years", "24 months",
          "hrs?\\b", "hours",
          "\\.$", "");
  private static final Pattern PEOPLE =
      Pattern.compile(
          "(?:at least )?(\\d+|all|half)(?: of (?:them|the members))?"
              + "(?: (?:people|persons?|members?|seats?))?");
  private static final Pattern SHARE = Pattern.compile("(\\d{1,2}) ?(?:%|per ?cent)");
  private static final Map<String, String> SHARES =
      Map.of("an? half", "half", "everybody|everyone|100 ?%", "all", "(\\d+) thirds?", "$1/3");
  private static final Pattern RANGE = Pattern.compile("(\\d+) ?(?:-|–|to) ?(\\d+)");

  private InformalInputNormaliser() {}

  /** Converts a date such as "1 April 2026" or "01/04/2026" to ISO format. */
  static Optional<String> normaliseDate(String text) {
    Matcher day = DAY.matcher(text.strip());
    if (!day.matches()) {
      return Optional.empty();
    }
    String month = day.group(2).toLowerCase(Locale.UK);
    int number =
        month.matches("\\d+") ? Integer.parseInt(month) : MONTHS.indexOf(month.substring(0, 3)) + 1;
    try {
      return Optional.of(
          LocalDate.of(Integer.parseInt(day.group(3)), number, Integer.parseInt(day.group(1)))
              .toString());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Normalises a head count or share: "3 people", "50%" and "two thirds" become 3, half and 2/3.
   */
  public static String normaliseCount(String text) {
    String now = normaliseAmount(text);
    for (Map.Entry<String, String> share : SHARES.entrySet()) {
      now = now.replaceAll("^(?:" + share.getKey() + ")$", share.getValue());
    }
    Matcher share = SHARE.matcher(now);
    if (share.matches()) {
      return share.group(1).equals("50") ? "half" : share.group(1) + "/100";
    }
    Matcher people = PEOPLE.matcher(now);
    return people.matches() ? people.group(1) : now;
  }

  /** Normalises an amount to digits and the language's units. */
  public static String normaliseAmount(String text) {
    String now = text.strip().toLowerCase(Locale.UK);
    for (int i = 0; i < NUMBER_WORDS.size(); i++) {
      now = now.replaceAll("\\b" + NUMBER_WORDS.get(i) + "\\b", Integer.toString(i));
    }
    for (Map.Entry<String, String> unit : UNITS.entrySet()) {
      now = now.replaceAll(unit.getKey(), unit.getValue());
    }
    return RANGE.matcher(now).replaceAll("$1 and $2");
  }
}
