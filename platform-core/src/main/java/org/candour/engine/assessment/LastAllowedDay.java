package org.candour.engine.assessment;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.candour.domain.time.BlackoutDays;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.TimeLimitCalculator.CalculatedLimit;

/**
 * Brings a deadline forward if it falls on a day on which its step is refused.
 *
 * @param barred the days on which the step is refused
 */
record LastAllowedDay(List<BlackoutDays> barred) {
  CalculatedLimit apply(CalculatedLimit limit) {
    return limit
        .closes()
        .filter(closes -> isBarred(closes.day()))
        .flatMap(closes -> before(closes).map(day -> moved(limit, closes, day)))
        .orElse(limit);
  }

  private boolean isBarred(LocalDate day) {
    return barred.stream().anyMatch(days -> days.holds(day));
  }

  /** The deadline stays where it is if the whole period is barred. */
  private Optional<LocalDate> before(DeadlineCalculation closes) {
    for (LocalDate day = closes.day();
        !day.isBefore(closes.anchor().day());
        day = day.minusDays(1)) {
      if (!isBarred(day)) {
        return Optional.of(day);
      }
    }
    return Optional.empty();
  }

  private static CalculatedLimit moved(
      CalculatedLimit limit, DeadlineCalculation closes, LocalDate day) {
    Instant end =
        closes
            .tooLateFrom()
            .atZone(LondonTime.LONDON)
            .minusDays(ChronoUnit.DAYS.between(day, closes.day()))
            .toInstant();
    DeadlineCalculation earlier =
        new DeadlineCalculation(
            closes.anchor(),
            closes.limit(),
            day,
            end,
            closes.skipped(),
            closes.provisional(),
            closes.assumed(),
            closes.calendar());
    String message =
        earlier.date()
            + ": the last day on which it is allowed. Original deadline: "
            + limit.message();
    return new CalculatedLimit(
        limit.opens(), Optional.of(earlier), message, limit.anchorSequence());
  }
}
