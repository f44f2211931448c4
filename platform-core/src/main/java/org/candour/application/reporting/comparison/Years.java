package org.candour.application.reporting.comparison;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** One to three calendar years in which referrals were received. */
public record Years(int last, int count) {

  /** The most years that can be pooled. */
  public static final int MAX_COUNT = 3;

  private static final int OFFERED = 6;

  /** Returns the latest three years: the only period for which protected figures are given. */
  public static Years standard(LocalDate today) {
    return new Years(today.getYear(), MAX_COUNT);
  }

  /** Returns the years that a period can end in, latest first. */
  public static List<Integer> offered(LocalDate today) {
    return IntStream.range(0, OFFERED).mapToObj(back -> today.getYear() - back).toList();
  }

  /**
   * Parses a period. A year without a count is that year alone, and neither gives the standard
   * period. Returns empty if it is not one of those offered.
   */
  public static Optional<Years> parse(String last, String count, LocalDate today) {
    if (!count.matches("[1-3]?")) {
      return Optional.empty();
    }
    int defaultCount = last.isEmpty() ? MAX_COUNT : 1;
    int years = count.isEmpty() ? defaultCount : Integer.parseInt(count);
    return offered(today).stream()
        .filter(year -> last.isEmpty() || last.equals(year.toString()))
        .findFirst()
        .map(year -> new Years(year, years));
  }

  public int first() {
    return last - count + 1;
  }

  boolean covers(LocalDate day) {
    return day.getYear() >= first() && day.getYear() <= last;
  }

  public String label() {
    return count == 1 ? Integer.toString(last) : first() + " to " + last;
  }
}
