package org.candour.domain.pathway;

import java.util.Optional;
import java.util.Set;

/**
 * Matches a step of a review, optionally only with certain outcomes.
 *
 * @param outcomes the step's options, outcomes or answers; empty matches any
 */
public record StepMatcher(String step, Set<String> outcomes) {
  public StepMatcher {
    outcomes = Set.copyOf(outcomes);
  }

  /** Returns whether this step and outcome match. An empty outcome refers to the step itself. */
  public boolean is(String taken, Optional<String> outcome) {
    return step.equals(taken)
        && (outcomes.isEmpty() || outcome.map(outcomes::contains).orElse(false));
  }
}
