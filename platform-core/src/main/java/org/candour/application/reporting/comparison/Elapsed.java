package org.candour.application.reporting.comparison;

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
            .map(row -> Math.max(0, ChronoUnit.DAYS.between(row.review().received(), row.day())))
            .toList());
  }

  public int reached() {
    return days.size();
  }

  /** Returns the lower median, so that the result is an actual value. */
  public Optional<Long> median() {
    return percentile(50);
  }

  public Optional<Long> fourInFive() {
    return percentile(80);
  }

  private Optional<Long> percentile(int percent) {
    return days.isEmpty()
        ? Optional.empty()
        : Optional.of(days.get((percent * days.size() - 1) / 100));
  }

  String text() {
    return median().map(String::valueOf).orElse("None");
  }
}
