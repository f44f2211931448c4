package org.candour.application.reporting.comparison;

import java.util.OptionalLong;

/**
 * A statistic with small-number suppression. Counts from one to four are withheld because they
 * could identify cases; zero is shown.
 *
 * @param value the number; empty if it, or its remainder of the total, is above zero but below
 *     {@value #FEW}
 */
public record SuppressibleFigure(OptionalLong value) {
  /** The smallest non-zero count that is shown. */
  public static final int FEW = 5;

  private static final SuppressibleFigure SUPPRESSED = new SuppressibleFigure(OptionalLong.empty());

  /** Creates a count, suppressed if it is small. */
  public static SuppressibleFigure of(long count) {
    return count == 0 || count >= FEW ? shown(count) : SUPPRESSED;
  }

  /**
   * Creates a count out of a total. It is also suppressed if the remainder is small, since that
   * could be inferred.
   */
  static SuppressibleFigure part(long count, long of) {
    return SuppressibleFigure.of(of - count).suppressed()
        ? SUPPRESSED
        : SuppressibleFigure.of(count);
  }

  /** Creates a statistic derived from this many cases, suppressed if they are few. */
  static SuppressibleFigure from(long cases, long number) {
    return cases >= FEW ? shown(number) : SUPPRESSED;
  }

  static SuppressibleFigure shown(long number) {
    return new SuppressibleFigure(OptionalLong.of(number));
  }

  public boolean suppressed() {
    return value.isEmpty();
  }
}
