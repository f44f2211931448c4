package org.candour.application.messaging.mail;

import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;

/** Formats dates for emails, which are read within days and so mostly omit the year. */
final class MailDates {
  private static final DateTimeFormatter SHORT = DateTimeFormatter.ofPattern("d MMMM", Locale.UK);
  private static final DateTimeFormatter FULL =
      DateTimeFormatter.ofPattern("EEEE d MMMM", Locale.UK);

  private MailDates() {}

  /** Formats a date for a subject line: 19 January. */
  static String brief(LocalDate day) {
    return SHORT.format(day);
  }

  /** Formats a time for a subject line: 26 January at 10am. */
  static String brief(EventTime time) {
    return brief(time.day()) + timeOfDay(time);
  }

  /** Formats a date for the text: Tuesday 19 January. */
  static String full(LocalDate day) {
    return FULL.format(day);
  }

  /** Formats a time for the text: Tuesday 26 January at 10am. */
  static String full(EventTime time) {
    return full(time.day()) + timeOfDay(time);
  }

  /** Formats a time that may be far ahead: Tuesday 26 January 2027 at 10am. */
  static String withYear(EventTime time) {
    return full(time.day()) + " " + time.day().getYear() + timeOfDay(time);
  }

  /** Formats a deadline, with its time unless it is the end of a day: 5pm on Tuesday 19 January. */
  static String deadline(Instant dueBefore) {
    LocalDate day = LondonTime.lastDay(dueBefore);
    return dueBefore.equals(LondonTime.endOf(day))
        ? full(day)
        : LondonTime.formatTime(dueBefore) + " on " + full(day);
  }

  /** Formats a coming date to follow "due": today, tomorrow, on 19 January. */
  static String relative(LocalDate day, LocalDate today) {
    if (day.equals(today)) {
      return "today";
    }
    return day.equals(today.plusDays(1)) ? "tomorrow" : "on " + brief(day);
  }

  private static String timeOfDay(EventTime time) {
    return time.dayOnly() ? "" : " at " + LondonTime.formatTime(time.start());
  }
}
