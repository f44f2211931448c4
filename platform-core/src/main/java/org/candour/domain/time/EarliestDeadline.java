package org.candour.domain.time;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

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

  /** Returns the remaining deadlines. */
  public List<DeadlineCalculation> others() {
    DeadlineCalculation governs = governing();
    return calculations.stream()
        .filter(deadlineCalculation -> !deadlineCalculation.equals(governs))
        .toList();
  }

  /** Explains the deadline that applies and lists the others. */
  public String explain() {
    List<DeadlineCalculation> others = others();
    if (others.isEmpty()) {
      return governing().displayText();
    }
    return others.stream()
        .map(DeadlineCalculation::displayText)
        .collect(
            Collectors.joining(
                "; ",
                governing().displayText() + ". This is the earliest deadline. Also applies: ",
                ""));
  }
}
