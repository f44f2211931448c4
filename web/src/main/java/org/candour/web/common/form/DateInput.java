package org.candour.web.common.form;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.TimeOfDayParser;

/**
 * A date parsed from day, month and year fields, with an optional time. Dates and times are London
 * time.
 *
 * @param when the parsed value; empty if all fields are blank or the input is invalid
 * @param error the error text, worded to follow the field's name
 */
public record DateInput(Optional<EventTime> when, Optional<String> error) {
  private static final Pattern DAY = Pattern.compile("(\\d{1,2})(st|nd|rd|th)?");
  private static final Pattern SHORT_YEAR = Pattern.compile("\\d{2}");
  private static final int YEAR_DIGITS = 4;
  private static final Pattern MONTH = Pattern.compile("[a-z]{3,9}");

  /**
   * Parses the fields {@code name-day}, {@code name-month}, {@code name-year} and {@code
   * name-time}.
   */
  public static DateInput read(String name, FormData formData) {
    return of(
        formData.text(name + "-day"),
        formData.text(name + "-month"),
        formData.text(name + "-year"),
        formData.text(name + "-time"));
  }

  static DateInput of(String day, String month, String year, String time) {
    if ((day + month + year + time).isEmpty()) {
      return new DateInput(Optional.empty(), Optional.empty());
    }
    if (day.isEmpty() || month.isEmpty() || year.isEmpty()) {
      return invalid("must have a day, a month and a year");
    }
    if (SHORT_YEAR.matcher(year).matches()) {
      return invalid("must have a year with 4 numbers, such as " + century(year) + year);
    }
    return date(day, month, year)
        .map(d -> checkYear(d, time))
        .orElse(invalid("must be a real date"));
  }

  /**
   * Guesses the century of a two-digit year: a few years ahead may be planned, and the rest are in
   * the past.
   */
  private static String century(String year) {
    return Integer.parseInt(year) <= 40 ? "20" : "19";
  }

  private static DateInput checkYear(LocalDate date, String time) {
    return EventTime.isValidInputYear(date.getYear())
        ? withTime(date, time)
        : invalid("must be in the years " + EventTime.FIRST_YEAR + " to " + EventTime.LAST_GIVEN);
  }

  private static Optional<LocalDate> date(String day, String month, String year) {
    try {
      LocalDate date = LocalDate.of(Integer.parseInt(year), month(month), day(day));
      return year.length() == YEAR_DIGITS ? Optional.of(date) : Optional.empty();
    } catch (NumberFormatException | DateTimeException notOne) {
      return Optional.empty();
    }
  }

  private static int day(String text) {
    Matcher day = DAY.matcher(text.toLowerCase(Locale.UK));
    return Integer.parseInt(day.matches() ? day.group(1) : text);
  }

  /** Parses a month given as a number or by name. */
  private static int month(String text) {
    String word = text.toLowerCase(Locale.UK);
    if (MONTH.matcher(word).matches()) {
      for (java.time.Month month : java.time.Month.values()) {
        if (month.name().toLowerCase(Locale.UK).startsWith(word)) {
          return month.getValue();
        }
      }
    }
    return Integer.parseInt(text);
  }

  private static DateInput withTime(LocalDate date, String time) {
    if (time.isEmpty()) {
      return new DateInput(Optional.of(new OnDate(date)), Optional.empty());
    }
    return TimeOfDayParser.withoutHalfOfDay(time)
        .map(clock -> invalid("must say whether it is " + clock + "am or " + clock + "pm"))
        .or(() -> TimeOfDayParser.parse(time).map(t -> at(date.atTime(t))))
        .orElse(invalid("must have a time such as 9:15am or 14:30, or no time"));
  }

  private static DateInput at(LocalDateTime local) {
    return LondonTime.LONDON.getRules().getValidOffsets(local).isEmpty()
        ? invalid("must have a real time. The clocks went forward during that hour")
        : new DateInput(
            Optional.of(new AtInstant(local.atZone(LondonTime.LONDON).toInstant())),
            Optional.empty());
  }

  private static DateInput invalid(String message) {
    return new DateInput(Optional.empty(), Optional.of(message));
  }
}
