package org.candour.application.common.command;

import java.time.Instant;
import java.time.LocalDate;
import org.candour.domain.time.LondonTime;

/** An inclusive range of dates in London time. */
public record InclusiveDateRange(LocalDate from, LocalDate to) {
  /**
   * Validates the range.
   *
   * @throws IllegalArgumentException if the last day is before the first
   */
  public InclusiveDateRange {
    if (to.isBefore(from)) {
      throw new IllegalArgumentException("a period ends no earlier than it begins");
    }
  }

  /** Returns the twelve months ending on the given day. */
  public static InclusiveDateRange yearTo(LocalDate day) {
    return new InclusiveDateRange(day.minusYears(1).plusDays(1), day);
  }

  public boolean covers(LocalDate day) {
    return !day.isBefore(from) && !day.isAfter(to);
  }

  public Instant start() {
    return LondonTime.startOf(from);
  }

  /** Returns the first instant after the range. */
  public Instant end() {
    return LondonTime.endOf(to);
  }
}
