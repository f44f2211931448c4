package org.candour.engine;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;

/**
 * Parses human-readable test dates that include the day of the week, and fails if that day is
 * wrong.
 */
public final class TestDates {
  /** The bank holidays of 2026 in England and Wales. */
  public static final WorkingCalendar CALENDAR =
      new WorkingCalendar(
          "england-and-wales",
          3,
          Map.of(
              day("Fri 3 Apr 2026"), "Good Friday",
              day("Mon 6 Apr 2026"), "Easter Monday",
              day("Mon 4 May 2026"), "Early May bank holiday",
              day("Mon 25 May 2026"), "Spring bank holiday",
              day("Mon 31 Aug 2026"), "Summer bank holiday",
              day("Fri 25 Dec 2026"), "Christmas Day"),
          day("Thu 31 Dec 2026"));

  private TestDates() {}

  public static LocalDate day(String text) {
    return LocalDate.parse(text, DateTimeFormatter.ofPattern("EEE d MMM uuuu", Locale.ENGLISH));
  }

  public static OnDate on(String text) {
    return new OnDate(day(text));
  }

  /** Parses a timestamp in London time. */
  public static AtInstant at(String text) {
    DateTimeFormatter format = DateTimeFormatter.ofPattern("EEE d MMM uuuu H:mm", Locale.ENGLISH);
    return new AtInstant(LocalDateTime.parse(text, format).atZone(LondonTime.LONDON).toInstant());
  }
}
