package org.candour.config.form;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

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
  static boolean isAt(PolicyPath at) {
    return KEYS.contains(at.key()) && isStep(at.parent());
  }

  /** Returns the path that addresses a step's inline limit; empty if it has none. */
  static Optional<PolicyPath> pathIn(EditablePolicy policy, PolicyPath step) {
    return isStep(step) ? keys(policy, step).stream().findFirst() : Optional.empty();
  }

  /** Expands a key of an inline limit to all of its keys. Any other path is returned alone. */
  static List<PolicyPath> paths(EditablePolicy policy, PolicyPath at) {
    return isAt(at) ? keys(policy, at.parent()) : List.of(at);
  }

  private static List<PolicyPath> keys(EditablePolicy policy, PolicyPath step) {
    return policy.at(step).keys().stream().filter(KEYS::contains).map(step::child).toList();
  }

  private static boolean isStep(PolicyPath at) {
    return KeySchema.at(at).part().filter(STEPS::contains).isPresent();
  }

  /** Returns the entries of a step that make up its inline limit. */
  static PolicyNode in(PolicyNode step) {
    return step.only(KEYS);
  }
}
