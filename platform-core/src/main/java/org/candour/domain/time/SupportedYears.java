package org.candour.domain.time;

import java.time.Instant;
import java.time.LocalDate;

/**
 * Validates that a date is between {@link EventTime#FIRST_YEAR} and {@link EventTime#LAST_YEAR}.
 */
final class SupportedYears {

  private static final LocalDate FIRST = LocalDate.of(EventTime.FIRST_YEAR, 1, 1);
  private static final LocalDate AFTER = LocalDate.of(EventTime.LAST_YEAR + 1, 1, 1);
  private static final Instant BEGIN = LondonTime.startOf(FIRST);
  private static final Instant END = LondonTime.startOf(AFTER);

  private SupportedYears() {}

  static void check(LocalDate day) {
    check(!day.isBefore(FIRST) && day.isBefore(AFTER));
  }

  static void check(Instant instant) {
    check(!instant.isBefore(BEGIN) && instant.isBefore(END));
  }

  private static void check(boolean within) {
    if (!within) {
      throw new IllegalArgumentException(
          "The year must be between " + EventTime.FIRST_YEAR + " and " + EventTime.LAST_YEAR);
    }
  }
}
