package org.candour.time;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One or more deadlines for the same task, of which the earliest applies. In a tie, the first
 * listed applies.
 */
public record EarliestOf(List<Reckoning> reckonings) {

  public EarliestOf {
    reckonings = List.copyOf(reckonings);
    if (reckonings.isEmpty()) {
      throw new IllegalArgumentException("The earliest of no limits is not a limit");
    }
  }

  /** Returns the deadline that applies. */
  public Reckoning governs() {
    return reckonings.stream().min(Comparator.comparing(Reckoning::tooLateFrom)).orElseThrow();
  }

  /** Returns the remaining deadlines. */
  public List<Reckoning> others() {
    Reckoning governs = governs();
    return reckonings.stream().filter(one -> !one.equals(governs)).toList();
  }

  /** Explains the deadline that applies and lists the others. */
  public String words() {
    List<Reckoning> others = others();
    if (others.isEmpty()) {
      return governs().words();
    }
    return others.stream()
        .map(Reckoning::words)
        .collect(
            Collectors.joining(
                "; ", governs().words() + ". This is the earliest. Also counted: ", ""));
  }
}
