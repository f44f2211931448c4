package org.candour.config.form;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A time limit written inline among a step's other keys. It is addressed by the path of any of its
 * keys, and is changed or removed as a unit.
 */
final class InlineTimeLimit {
  private static final Set<String> STEPS = Set.of("step", "case duty");
  private static final Set<String> KEYS =
      FormFieldFactory.keys(FormFieldFactory.of(FormFieldFactory.LIMIT).all());

  private InlineTimeLimit() {}

  /** Returns whether the path is a key of an inline limit. */
  static boolean isAt(String at) {
    return KEYS.contains(EditablePolicy.lastSegment(at)) && isStep(EditablePolicy.parentPath(at));
  }

  /** Returns the path that addresses a step's inline limit; empty if it has none. */
  static Optional<String> pathIn(EditablePolicy policy, String step) {
    return isStep(step) ? keys(policy, step).stream().findFirst() : Optional.empty();
  }

  /** Expands a key of an inline limit to all of its keys. Any other path is returned alone. */
  static List<String> paths(EditablePolicy policy, String at) {
    return isAt(at) ? keys(policy, EditablePolicy.parentPath(at)) : List.of(at);
  }

  private static List<String> keys(EditablePolicy policy, String step) {
    return policy.keys(step).keySet().stream()
        .filter(KEYS::contains)
        .map(key -> EditablePolicy.childPath(step, key))
        .toList();
  }

  private static boolean isStep(String at) {
    return PolicySectionActions.definitionName(at).filter(STEPS::contains).isPresent();
  }
}
