package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.Option;

/**
 * What a step adds to the recommendations and actions of its review.
 *
 * @param actionTypes the types that an action can have; the first is the default
 * @param forType the type of action that the step reports on
 * @param sayHow whether each recommendation must say how practice should change
 */
public record PlanRules(List<Option> actionTypes, Optional<String> forType, boolean sayHow) {
  public static final PlanRules NONE = new PlanRules(List.of(), Optional.empty(), false);

  public PlanRules {
    actionTypes = List.copyOf(actionTypes);
  }

  /** Returns the types of action in a type of review. */
  public static List<Option> actionTypesOf(ReviewType type) {
    return type.steps().stream()
        .flatMap(step -> step.items().plan().actionTypes().stream())
        .toList();
  }

  /** Whether the recommendations of a type of review must say how. */
  public static boolean mustSayHow(ReviewType type) {
    return type.steps().stream().anyMatch(step -> step.items().plan().sayHow());
  }
}
