package org.candour.config.mending;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.example.Result;

/**
 * A group of examples that fail for the same reason.
 *
 * @param rule the rule that changed their outcome; empty if none is identified
 */
public record Failing(String rule, List<Result> results) {
  /** The kinds of refusal that do not come from a policy rule. */
  private static final Set<String> IMPOSSIBLE = Set.of("rule", "input", "integrity", "stale");

  public Failing {
    results = List.copyOf(results);
  }

  /**
   * Groups failures by the rule that caused them, largest group first.
   *
   * @param changed the rules that differ between the draft and the previous version
   */
  public static List<Failing> groups(List<Result> failing, Collection<String> changed) {
    Map<String, List<Result>> groups = new LinkedHashMap<>();
    for (Result one : failing) {
      groups.computeIfAbsent(reason(one, changed), rule -> new ArrayList<>()).add(one);
    }
    return groups.entrySet().stream()
        .map(group -> new Failing(group.getKey(), group.getValue()))
        .sorted((one, other) -> other.results().size() - one.results().size())
        .toList();
  }

  /** Picks the most likely cause, preferring a changed rule, since the example passed before. */
  private static String reason(Result one, Collection<String> changed) {
    return first(one.about(), changed)
        .or(() -> changed.size() == 1 ? changed.stream().findFirst() : Optional.empty())
        .or(() -> first(one.rules().stream().sorted().toList(), changed))
        .or(() -> one.about().stream().findFirst())
        .or(() -> one.rules().stream().sorted().findFirst())
        .orElse("");
  }

  private static Optional<String> first(List<String> rules, Collection<String> changed) {
    return rules.stream().filter(changed::contains).findFirst();
  }

  /**
   * Returns the results whose actual outcome can be accepted as the expectation. An action that is
   * impossible in itself says nothing about the policy, so it is excluded.
   */
  public List<Result> wantable() {
    return results.stream().filter(Failing::canBeWanted).toList();
  }

  static boolean canBeWanted(Result one) {
    return !one.now().isEmpty()
        && !one.now().containsKey(List.of())
        && !(one.now().get(List.of("refused")) instanceof List<?> grounds
            && grounds.stream().anyMatch(IMPOSSIBLE::contains));
  }

  /** Returns the distinct document paths of the examples. */
  public List<String> places() {
    return results.stream().map(one -> one.place().path()).distinct().toList();
  }

  /** Returns the rules that block each action, by the action's path. */
  Map<String, Set<String>> barred() {
    Map<String, Set<String>> all = new LinkedHashMap<>();
    results.forEach(
        one ->
            one.barred()
                .ifPresent(
                    at ->
                        all.computeIfAbsent(at, deed -> new LinkedHashSet<>())
                            .addAll(one.about())));
    return all;
  }
}
