package org.candour.domain.criteria;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The meanings of a case's facts.
 *
 * @param declared by fact id. Any other fact has the meaning that {@link GuessedMeanings} gives it
 */
public record Meanings(Map<String, Meaning> declared) {
  public static final Meanings UNDECLARED = new Meanings(Map.of());

  /** The ids under which a further subject's family details join their facts. */
  private static final Set<String> FAMILY_DETAILS =
      Set.of("name", "also-known-as", "born", "died-on");

  public Meanings {
    declared = Map.copyOf(declared);
  }

  public Meaning of(String fact) {
    Meaning meaning = declared.get(fact);
    return meaning == null ? GuessedMeanings.ofId(fact) : meaning;
  }

  /** A framework's fact may have the id of a family detail, and mean something else. */
  public Meanings forFurtherSubject() {
    if (FAMILY_DETAILS.stream().noneMatch(declared::containsKey)) {
      return this;
    }
    Map<String, Meaning> rest = new HashMap<>(declared);
    rest.keySet().removeAll(FAMILY_DETAILS);
    return new Meanings(rest);
  }
}
