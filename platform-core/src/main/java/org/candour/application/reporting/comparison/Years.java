package org.candour.application.reporting.comparison;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.time.ReportPeriod;

/** One to three consecutive years, pooled. */
public record Years(ReportPeriod last, int count) {

  /** The most years that can be pooled. */
  public static final int MAX_COUNT = 3;

  private static final int OFFERED = 6;

  /** Returns the years that a period can end in, latest first. */
  public static List<ReportPeriod> offered(ReportPeriod current) {
    return Stream.iterate(current, ReportPeriod::previous).limit(OFFERED).toList();
  }

  /**
   * Parses a period. A year without a count is that year alone, and neither gives the latest three.
   * Returns empty if it is not one of those offered.
   *
   * @param last when the last year begins, such as {@code 2026} or {@code 2026-04}
   */
  public static Optional<Years> parse(
      String last, String count, ReportPeriod current, LocalDate today) {
    if (!count.matches("[1-3]?") || !last.matches("(\\d{4}(-(0[1-9]|1[0-2]))?)?")) {
      return Optional.empty();
    }
    int defaultCount = last.isEmpty() ? MAX_COUNT : 1;
    int years = count.isEmpty() ? defaultCount : Integer.parseInt(count);
    ReportPeriod latest =
        last.contains("-")
            ? ReportPeriod.containing(today, YearMonth.parse(last).getMonth(), ReportPeriod.YEAR)
            : current;
    return offered(latest).stream()
        .filter(year -> year.id().startsWith(last))
        .findFirst()
        .map(year -> new Years(year, years));
  }

  public ReportPeriod period() {
    return new ReportPeriod(last.start().minusYears(count - 1L), count * ReportPeriod.YEAR);
  }

  public String label() {
    return period().label();
  }
}
