package org.candour.config.example;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Optional;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;

/** Parses the dates and times used in examples: {@code 2026-03-02} or {@code 2026-03-02 09:15}. */
final class ExampleDateParser {
  private static final int DATE_LENGTH = 10;
  private static final LocalTime DEFAULT_TIME = LocalTime.of(9, 0);

  private ExampleDateParser() {}

  /** Parses a date with an optional time. */
  static Optional<EventTime> when(String text) {
    return day(text).map(day -> time(text).map(t -> at(day, t)).orElse(new OnDate(day)));
  }

  /** Parses a timestamp. The time defaults to 09:00, London time. */
  static Optional<Instant> moment(String text) {
    return day(text).map(day -> ((AtInstant) at(day, time(text).orElse(DEFAULT_TIME))).instant());
  }

  static Optional<LocalDate> day(String text) {
    try {
      boolean shaped = text.matches("\\d{4}-\\d{2}-\\d{2}( \\d{2}:\\d{2})?");
      return shaped
          ? Optional.of(LocalDate.parse(text.substring(0, DATE_LENGTH)))
              .filter(ExampleDateParser::isInSupportedRange)
          : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static boolean isInSupportedRange(LocalDate day) {
    return day.getYear() >= EventTime.FIRST_YEAR && day.getYear() <= EventTime.LAST_YEAR;
  }

  private static Optional<LocalTime> time(String text) {
    try {
      return text.length() > DATE_LENGTH
          ? Optional.of(LocalTime.parse(text.substring(DATE_LENGTH + 1)))
          : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static EventTime at(LocalDate day, LocalTime time) {
    return new AtInstant(LondonTime.at(day, time));
  }
}
