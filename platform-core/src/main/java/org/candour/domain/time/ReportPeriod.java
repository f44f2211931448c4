package org.candour.domain.time;

import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.time.format.TextStyle;
import java.util.Locale;
import java.util.Optional;

/** A year or quarter that a report covers. Only {@link #yearTo} starts within a month. */
public record ReportPeriod(LocalDate first, LocalDate last, int months) {

  public static final int YEAR = 12;
  public static final int QUARTER = 3;

  public ReportPeriod(YearMonth start, int months) {
    this(start.atDay(1), start.plusMonths(months - 1L).atEndOfMonth(), months);
  }

  /** Returns the 12 months that end on a day. */
  public static ReportPeriod yearTo(LocalDate last) {
    return new ReportPeriod(last.minusYears(1).plusDays(1), last, YEAR);
  }

  /** Returns the period of this length that contains a day. */
  public static ReportPeriod containing(LocalDate day, Month yearBegins, int months) {
    int into = Math.floorMod(day.getMonthValue() - yearBegins.getValue(), months);
    return new ReportPeriod(YearMonth.from(day).minusMonths(into), months);
  }

  /** Parses an {@link #id}. Empty unless a period begins in that month. */
  public static Optional<ReportPeriod> parse(String id, Month yearBegins, int months) {
    if (!id.matches("(19|20)\\d\\d-(0[1-9]|1[0-2])")) {
      return Optional.empty();
    }
    return Optional.of(containing(YearMonth.parse(id).atDay(1), yearBegins, months))
        .filter(period -> period.id().equals(id));
  }

  /** Returns its first month, such as {@code 2026-04}. */
  public String id() {
    return start().toString();
  }

  public YearMonth start() {
    return YearMonth.from(first);
  }

  public boolean contains(LocalDate day) {
    return !day.isBefore(first()) && !day.isAfter(last());
  }

  public boolean contains(Optional<LocalDate> day) {
    return day.filter(this::contains).isPresent();
  }

  public ReportPeriod previous() {
    return new ReportPeriod(start().minusMonths(months), months);
  }

  /** Returns a name such as "2026", "2026 to 2027" or "July to September 2026". */
  public String label() {
    int from = start().getYear();
    int to = last().getYear();
    if (months == YEAR) {
      return from == to ? String.valueOf(from) : from + " to " + to;
    }
    return name(start().getMonth()) + (from == to ? "" : " " + from) + " to " + monthOf(last());
  }

  /** Returns a day's month and year, such as "July 2026". */
  public static String monthOf(LocalDate day) {
    return name(day.getMonth()) + " " + day.getYear();
  }

  private static String name(Month month) {
    return month.getDisplayName(TextStyle.FULL, Locale.UK);
  }
}
