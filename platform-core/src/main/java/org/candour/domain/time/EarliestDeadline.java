package org.candour.domain.time;

import java.util.Comparator;
import java.util.List;

/**
 * One or more deadlines for the same task, of which the earliest applies. In a tie, the first
 * listed applies.
 */
public record EarliestDeadline(List<DeadlineCalculation> calculations) {

  public EarliestDeadline {
    calculations = List.copyOf(calculations);
    if (calculations.isEmpty()) {
      throw new IllegalArgumentException("The earliest of no limits is not a limit");
    }
  }

  /** Returns the deadline that applies. */
  public DeadlineCalculation governing() {
    return calculations.stream()
        .min(Comparator.comparing(DeadlineCalculation::tooLateFrom))
        .orElseThrow();
  }
}
