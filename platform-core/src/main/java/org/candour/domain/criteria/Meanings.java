package org.candour.domain.criteria;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The meanings of a case's facts.
 *
 * @param declared by fact id. Any other fact has the meaning that {@link GuessedMeanings} gives it
 * @param yesOptions for a declared fact with coded answers, those that count as yes
 */
public record Meanings(Map<String, Meaning> declared, Map<String, List<String>> yesOptions) {
  public static final Meanings UNDECLARED = new Meanings(Map.of(), Map.of());

  /** The ids under which a further subject's family details join their facts. */
  static final Set<String> FAMILY_DETAILS = Set.of("name", "also-known-as", "born", "died-on");

  public Meanings {
    declared = Map.copyOf(declared);
    yesOptions = Map.copyOf(yesOptions);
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
    return new Meanings(rest, yesOptions);
  }

  /** Whether an answer to a fact counts as yes. */
  public boolean isYes(String fact, Value answer) {
    if (answer instanceof Value.Choice choice) {
      List<String> options =
          declared.containsKey(fact)
              ? yesOptions.getOrDefault(fact, List.of())
              : GuessedMeanings.yesOptions(fact);
      return options.contains(choice.option());
    }
    return answer instanceof Value.YesNo yesNo && yesNo.yes();
  }

  /** Whether an answer to a fact is known, and does not count as yes. */
  public boolean isNo(String fact, Value answer) {
    return (answer instanceof Value.YesNo || answer instanceof Value.Choice)
        && !isYes(fact, answer);
  }

  /** Returns the meanings once a later version has decided those of its own facts. */
  public Meanings followedBy(Meanings later, Set<String> laterFacts) {
    return laterFacts.containsAll(declared.keySet())
        ? later
        : new Meanings(
            merged(declared, later.declared, laterFacts),
            merged(yesOptions, later.yesOptions, laterFacts));
  }

  private static <T> Map<String, T> merged(
      Map<String, T> earlier, Map<String, T> later, Set<String> replaced) {
    Map<String, T> merged = new HashMap<>(earlier);
    merged.keySet().removeIf(replaced::contains);
    merged.putAll(later);
    return merged;
  }
}
