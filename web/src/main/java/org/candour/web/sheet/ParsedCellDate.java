package org.candour.web.sheet;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.web.form.DateInput;
import org.jspecify.annotations.Nullable;

/**
 * A date parsed from free text in one cell, such as 14/1/26, 14 Jan 2026, 14.01.2026 or c. March
 * 2025.
 *
 * @param value the full or partial date, or empty if there is none
 * @param beside other text in the cell: a time, or wording that marks the date as approximate
 * @param errors the error message with its remedy, or empty if the date is valid
 */
record ParsedCellDate(Optional<Value> value, String beside, String errors) {
  private static final String FORMAT_HINT =
      "Enter a date such as 14/1/2026, a month and year, or a year";

  private static final Pattern UNKNOWN =
      Pattern.compile("(date )?(is )?(not known|unknown|n/k|nk|\\?+)", Pattern.CASE_INSENSITIVE);
  private static final Pattern ABOUT =
      Pattern.compile(
          "(?:c\\.?|ca\\.?|circa|approx\\.?|approximately|about|around|on or about|early|mid|late)"
              + "[ -]+(.+)");
  private static final Pattern WEEKDAY =
      Pattern.compile("(?:mon|tues?|wed(?:nes)?|thur?s?|fri|sat(?:ur)?|sun)(?:day)?[,. ]+(?=\\d)");
  private static final Pattern ISO =
      Pattern.compile("(\\d{4})[-/.](\\d{2})[-/.](\\d{2})(?:[t ]+(.+))?");
  private static final Pattern DAY =
      Pattern.compile(
          "(\\d{1,2})(?:st|nd|rd|th)?(?: of)?(?:[-/. ]+(?=\\d)|[-/."
              + " ]*(?=[a-z]))(\\d{1,2}|[a-z]{3,9})[-/.,' ]+(\\d{4}|\\d{2})(?:[ ,]+(?:at )?(.+))?");
  private static final Pattern MONTH_FIRST =
      Pattern.compile("([a-z]{3,9})\\.? (\\d{1,2})(?:st|nd|rd|th)?,? (\\d{4})");
  private static final Pattern MONTH =
      Pattern.compile("(\\d{1,2}|[a-z]{3,9})[-/., ]+(\\d{4})|(\\d{4})-(\\d{2})");
  private static final Pattern YEAR = Pattern.compile("\\d{4}");

  /** Parses the text, using {@code today} to resolve two-digit years. */
  static ParsedCellDate parse(String typed, LocalDate today) {
    String text = TextInput.strip(typed).replaceAll("[\\s\\u00a0]+", " ");
    if (text.isEmpty()) {
      return new ParsedCellDate(Optional.empty(), "", "");
    }
    if (UNKNOWN.matcher(text).matches()) {
      return new ParsedCellDate(Optional.of(new Value.NotKnown()), "", "");
    }
    Matcher about = ABOUT.matcher(text.toLowerCase(Locale.UK));
    boolean unsure = about.matches();
    String plain = unsure ? about.group(1) : text.toLowerCase(Locale.UK);
    try {
      ParsedCellDate day = parseNormalised(WEEKDAY.matcher(plain).replaceFirst(""), text, today);
      return unsure && day.errors().isEmpty() ? new ParsedCellDate(day.value(), text, "") : day;
    } catch (DateTimeException | IllegalArgumentException none) {
      return errors(
          "“" + text + "” is not a real date. Put the day before the month. " + FORMAT_HINT);
    }
  }

  private static ParsedCellDate errors(String says) {
    return new ParsedCellDate(Optional.empty(), "", says);
  }

  private static ParsedCellDate parseNormalised(String plain, String original, LocalDate today) {
    Matcher iso = ISO.matcher(plain);
    if (iso.matches()) {
      return day(iso.group(3), iso.group(2), Integer.parseInt(iso.group(1)), iso.group(4));
    }
    Matcher american = MONTH_FIRST.matcher(plain);
    if (american.matches()) {
      return day(american.group(2), american.group(1), Integer.parseInt(american.group(3)), null);
    }
    Matcher day = DAY.matcher(plain);
    if (day.matches()) {
      int year = Integer.parseInt(day.group(3));
      boolean whole = day.group(3).length() == 4;
      int thisYear = today.getYear() % 100;
      if (!whole && year > thisYear && year < thisYear + 10) {
        return errors(
            "“"
                + original
                + "” may be in "
                + (2000 + year)
                + " or "
                + (1900 + year)
                + ". Write the year with 4 numbers");
      }
      return day(
          day.group(1),
          day.group(2),
          whole ? year : year <= thisYear ? 2000 + year : 1900 + year,
          day.group(4));
    }
    return parsePartial(plain)
        .map(part -> new ParsedCellDate(Optional.of(part), "", ""))
        .orElseGet(() -> errors("“" + original + "” is not a single date. " + FORMAT_HINT));
  }

  private static Optional<Value> parsePartial(String plain) {
    Matcher month = MONTH.matcher(plain);
    if (month.matches()) {
      boolean iso = month.group(3) != null;
      return Optional.of(
          new Value.Partly(
              Integer.parseInt(month.group(iso ? 3 : 2)),
              Optional.of(month(month.group(iso ? 4 : 1)))));
    }
    return YEAR.matcher(plain).matches()
        ? Optional.of(new Value.Partly(Integer.parseInt(plain), Optional.empty()))
        : Optional.empty();
  }

  private static ParsedCellDate day(String day, String month, int year, @Nullable String beside) {
    LocalDate date = LocalDate.of(year, month(month), Integer.parseInt(day));
    if (!EventTime.isValidInputYear(year)) {
      return errors("The year " + year + " is not valid. " + FORMAT_HINT);
    }
    String more = beside == null ? "" : beside;
    return more.matches(".*\\d.*") && DateInput.parseTime(more).isEmpty()
        ? errors("There is more than one date or time in this cell. " + FORMAT_HINT)
        : new ParsedCellDate(Optional.of(new Value.Moment(new OnDate(date))), more, "");
  }

  private static int month(String text) {
    if (Character.isDigit(text.charAt(0))) {
      return Integer.parseInt(text);
    }
    for (Month month : Month.values()) {
      if (month.name().toLowerCase(Locale.UK).startsWith(text)) {
        return month.getValue();
      }
    }
    throw new DateTimeException("no month");
  }
}
