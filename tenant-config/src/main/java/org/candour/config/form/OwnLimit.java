package org.candour.config.form;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A time limit written inline among a step's other keys. It is addressed by the path of any of its
 * keys, and is changed or removed as a unit.
 */
final class OwnLimit {
  private static final Set<String> STEPS = Set.of("step", "case duty");
  private static final Set<String> KEYS = Blanks.keys(Blanks.of(Blanks.LIMIT).all());

  private OwnLimit() {}

  /** Returns whether the path is a key of an inline limit. */
  static boolean isAt(String at) {
    return KEYS.contains(Manuscript.last(at)) && isStep(Manuscript.above(at));
  }

  /** Returns the path that addresses a step's inline limit; empty if it has none. */
  static Optional<String> in(Manuscript text, String step) {
    return isStep(step) ? keys(text, step).stream().findFirst() : Optional.empty();
  }

  /** Expands a key of an inline limit to all of its keys. Any other path is returned alone. */
  static List<String> paths(Manuscript text, String at) {
    return isAt(at) ? keys(text, Manuscript.above(at)) : List.of(at);
  }

  private static List<String> keys(Manuscript text, String step) {
    return text.keys(step).keySet().stream()
        .filter(KEYS::contains)
        .map(key -> Manuscript.below(step, key))
        .toList();
  }

  private static boolean isStep(String at) {
    return PartWords.part(at).filter(STEPS::contains).isPresent();
  }
}
