package org.candour.domain.time;

import java.time.LocalDate;
import java.time.Month;

/**
 * Consecutive calendar periods: months, quarters, half years or years.
 *
 * @param months the length of a period, which must divide 12
 * @param begins the first month of any one period
 */
public record CalendarCycle(int months, Month begins) {
  private static final int MONTHS_PER_YEAR = 12;

  public CalendarCycle {
    if (months < 1 || MONTHS_PER_YEAR % months != 0) {
      throw new IllegalArgumentException("A year is no whole number of " + months + " months");
    }
  }

  /** Returns the period containing a day. */
  public Span of(LocalDate day) {
    int past = Math.floorMod(day.getMonthValue() - begins.getValue(), months);
    return span(day.withDayOfMonth(1).minusMonths(past));
  }

  /** Returns the first period that starts on or after a day. */
  public Span onOrAfter(LocalDate day) {
    Span here = of(day);
    return here.first().equals(day) ? here : next(here);
  }

  public Span next(Span span) {
    return span(span.last().plusDays(1));
  }

  private Span span(LocalDate first) {
    return new Span(first, first.plusMonths(months).minusDays(1));
  }

  /** One period, inclusive at both ends. */
  public record Span(LocalDate first, LocalDate last) {
    public boolean contains(LocalDate day) {
      return !day.isBefore(first) && !day.isAfter(last);
    }

    /** Formats the period: from 1 April 2026 to 31 March 2027. */
    public String describe() {
      return "from " + LondonTime.format(first) + " to " + LondonTime.format(last);
    }
  }
}
