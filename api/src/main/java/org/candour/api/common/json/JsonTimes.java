package org.candour.api.common.json;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;

/** Parses and formats dates and instants in ISO 8601. An instant must have a UTC offset. */
public final class JsonTimes {
  /** The format hint shown in error messages. */
  public static final String FORMAT_HINT =
      "Send a date such as 2026-01-14, or a time with its offset such as 2026-01-14T09:15:00Z.";

  /** The allowed range of years, as text. */
  static final String YEARS = EventTime.FIRST_YEAR + " to " + EventTime.LAST_GIVEN;

  private JsonTimes() {}

  /**
   * Parses a date or an instant, truncated to microseconds. Returns empty if it is invalid or the
   * year is out of range.
   */
  public static Optional<EventTime> read(String text) {
    return day(text).<EventTime>map(OnDate::new).or(() -> instant(text).map(AtInstant::new));
  }

  /**
   * Parses a date such as 2026-01-14. Returns empty if it is invalid or the year is out of range.
   */
  public static Optional<LocalDate> day(String text) {
    return anyDay(text).filter(day -> EventTime.isValidInputYear(day.getYear()));
  }

  private static Optional<LocalDate> anyDay(String text) {
    try {
      return Optional.of(LocalDate.parse(text));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Parses an instant. The offset is required, because a local time would be an hour out in summer.
   */
  public static Optional<Instant> instant(String text) {
    return anyInstant(text).filter(i -> EventTime.isValidInputYear(LondonTime.dayOf(i).getYear()));
  }

  private static Optional<Instant> anyInstant(String text) {
    try {
      Instant instant = OffsetDateTime.parse(text).toInstant().truncatedTo(ChronoUnit.MICROS);
      // throws for extreme instants that have no date in London time
      LondonTime.dayOf(instant);
      return Optional.of(instant);
    } catch (DateTimeException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  /** Explains why the text was rejected as a date or time. */
  static String errorMessage(String text, String expected) {
    return anyDay(text).isPresent() || anyInstant(text).isPresent()
        ? "must be in the years " + YEARS + "."
        : "is not a valid " + expected + ".";
  }

  /** Formats a date or instant in ISO 8601. */
  public static String write(EventTime when) {
    return when instanceof AtInstant at ? at.instant().toString() : when.day().toString();
  }
}
