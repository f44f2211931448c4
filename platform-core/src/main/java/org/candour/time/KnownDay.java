package org.candour.time;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Optional;

/**
 * A date that may be only partly known, as an inclusive range of possible days. For an exact date
 * the two ends are equal.
 */
public record KnownDay(LocalDate first, LocalDate last) {

  public KnownDay {
    if (last.isBefore(first)) {
      throw new IllegalArgumentException("The last day is not before the first");
    }
  }

  /** Creates an exact date. */
  public static KnownDay of(LocalDate day) {
    return new KnownDay(day, day);
  }

  /** Creates a date known only to the year or month. */
  public static KnownDay in(int year, Optional<Integer> month) {
    LocalDate first = LocalDate.of(year, month.orElse(1), 1);
    return new KnownDay(first, YearMonth.of(year, month.orElse(12)).atEndOfMonth());
  }

  public boolean whole() {
    return first.equals(last);
  }

  /** Returns whether every possible day is before every possible day of the other date. */
  public boolean isBefore(KnownDay other) {
    return last.isBefore(other.first);
  }
}
