package org.candour.domain.time;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Optional;

/**
 * A date that may be only partly known, as an inclusive range of possible days. For an exact date
 * the two ends are equal.
 */
public record PartialDate(LocalDate first, LocalDate last) {

  public PartialDate {
    if (last.isBefore(first)) {
      throw new IllegalArgumentException("The last day is not before the first");
    }
  }

  /** Creates an exact date. */
  public static PartialDate of(LocalDate day) {
    return new PartialDate(day, day);
  }

  /** Creates a date known only to the year or month. */
  public static PartialDate in(int year, Optional<Integer> month) {
    LocalDate first = LocalDate.of(year, month.orElse(1), 1);
    return new PartialDate(first, YearMonth.of(year, month.orElse(12)).atEndOfMonth());
  }

  public boolean whole() {
    return first.equals(last);
  }

  /** Returns whether every possible day is before every possible day of the other date. */
  public boolean isBefore(PartialDate other) {
    return last.isBefore(other.first);
  }
}
