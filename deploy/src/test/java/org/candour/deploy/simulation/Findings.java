package org.candour.deploy.simulation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Where figures were compared with the tally, and how they disagreed. */
final class Findings {
  private final SimulatedClock clock;
  private final Map<String, Integer> comparisons = new TreeMap<>();
  private final Map<String, String> disagreements = new LinkedHashMap<>();

  Findings(SimulatedClock clock) {
    this.clock = clock;
  }

  void compared(String place) {
    comparisons.merge(place, 1, Integer::sum);
  }

  /** One cause shows in many places, so only the first is kept. */
  void disagreed(String how, String where) {
    disagreements.putIfAbsent(how, how + " (" + where + " on " + clock.today() + ")");
  }

  /** Returns how many figures, other than zeros, were compared in each place. */
  Map<String, Integer> comparisons() {
    return new TreeMap<>(comparisons);
  }

  List<String> disagreements() {
    return List.copyOf(disagreements.values());
  }
}
