package org.candour.domain.time;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;

/**
 * The time of a past or planned event: either an exact instant or a date with no known time.
 *
 * <p>Years before 1900 and after 2999 are rejected, so that a typing error cannot become a
 * deadline.
 */
public sealed interface EventTime permits AtInstant, OnDate {

  /** The range of supported years. */
  int FIRST_YEAR = 1900;

  int LAST_YEAR = 2999;

  /**
   * The latest year that a user may enter. Adding the longest possible limit to it still gives a
   * supported date.
   */
  int LAST_GIVEN = 2150;

  /** Returns whether a user may enter this year. */
  static boolean isValidInputYear(int year) {
    return year >= FIRST_YEAR && year <= LAST_GIVEN;
  }

  /** Returns the date in London. */
  LocalDate day();

  /** Returns the earliest possible instant. */
  Instant start();

  /**
   * Returns the latest possible instant, which equals {@link #start()} unless only the date is
   * known.
   */
  Instant last();

  /** Returns whether only the date is known. */
  boolean dayOnly();

  /** Formats it to the known precision. */
  String displayText();

  /** Formats it, adding the reason if the day is not a working day. */
  default String displayText(Optional<String> closed) {
    return displayText() + closed.map(why -> ", not a working day: " + why).orElse("");
  }
}
