package org.candour.application.reporting.comparison;

import java.math.BigDecimal;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.figures.CountedRow;

/** The calendar days that reviews took from their referral to some point, shortest first. */
public record Elapsed(List<Long> days) {

  public Elapsed {
    days = days.stream().sorted().toList();
  }

  /** Measures each row up to the day on which it is counted. */
  public static Elapsed of(List<CountedRow> rows) {
    return new Elapsed(
        rows.stream()
            .map(row -> Math.max(0, ChronoUnit.DAYS.between(row.review().referred(), row.day())))
            .toList());
  }

  public int reached() {
    return days.size();
  }

  /** Returns the middle value, or the mean of the two in the middle. */
  public Optional<Double> median() {
    return days.isEmpty()
        ? Optional.empty()
        : Optional.of((days.get((days.size() - 1) / 2) + days.get(days.size() / 2)) / 2.0);
  }

  /** Returns the median to the nearest day. */
  public Optional<Long> roundedMedian() {
    return median().map(Math::round);
  }

  public Optional<Long> fourInFive() {
    return days.isEmpty() ? Optional.empty() : Optional.of(days.get((4 * days.size() - 1) / 5));
  }

  String text() {
    return median()
        .map(value -> BigDecimal.valueOf(value).stripTrailingZeros().toPlainString())
        .orElse("None");
  }
}
