package org.candour.config.repair;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.example.ExampleResult;

/**
 * A group of examples that fail for the same reason.
 *
 * @param rule the rule that changed their outcome; empty if none is identified
 */
public record FailingExampleGroup(String rule, List<ExampleResult> results) {
  /** The kinds of refusal that do not come from a policy rule. */
  private static final Set<String> IMPOSSIBLE = Set.of("rule", "input", "integrity", "stale");

  public FailingExampleGroup {
    results = List.copyOf(results);
  }

  /**
   * Groups failures by the rule that caused them, largest group first.
   *
   * @param changed the rules that differ between the draft and the previous version
   */
  public static List<FailingExampleGroup> groups(
      List<ExampleResult> failing, Collection<String> changed) {
    Map<String, List<ExampleResult>> groups = new LinkedHashMap<>();
    for (ExampleResult exampleResult : failing) {
      groups
          .computeIfAbsent(reason(exampleResult, changed), rule -> new ArrayList<>())
          .add(exampleResult);
    }
    return groups.entrySet().stream()
        .map(group -> new FailingExampleGroup(group.getKey(), group.getValue()))
        .sorted(
            (failingExampleGroup, other) ->
                other.results().size() - failingExampleGroup.results().size())
        .toList();
  }

  /** Picks the most likely cause, preferring a changed rule, since the example passed before. */
  private static String reason(ExampleResult exampleResult, Collection<String> changed) {
    return first(exampleResult.about(), changed)
        .or(() -> changed.size() == 1 ? changed.stream().findFirst() : Optional.empty())
        .or(() -> first(exampleResult.rules().stream().sorted().toList(), changed))
        .or(() -> exampleResult.about().stream().findFirst())
        .or(() -> exampleResult.rules().stream().sorted().findFirst())
        .orElse("");
  }

  private static Optional<String> first(List<String> rules, Collection<String> changed) {
    return rules.stream().filter(changed::contains).findFirst();
  }

  /**
   * Returns the results whose actual outcome can be accepted as the expectation. An action that is
   * impossible in itself says nothing about the policy, so it is excluded.
   */
  public List<ExampleResult> acceptable() {
    return results.stream().filter(FailingExampleGroup::canBeAccepted).toList();
  }

  static boolean canBeAccepted(ExampleResult exampleResult) {
    return !exampleResult.now().isEmpty()
        && !exampleResult.now().containsKey(List.of())
        && !(exampleResult.now().get(List.of("refused")) instanceof List<?> grounds
            && grounds.stream().anyMatch(IMPOSSIBLE::contains));
  }

  /** Returns the distinct document paths of the examples. */
  public List<String> paths() {
    return results.stream()
        .map(exampleResult -> exampleResult.location().path())
        .distinct()
        .toList();
  }

  /** Returns the rules that block each action, by the action's path. */
  Map<String, Set<String>> blockingRules() {
    Map<String, Set<String>> all = new LinkedHashMap<>();
    results.forEach(
        exampleResult ->
            exampleResult
                .barred()
                .ifPresent(
                    at ->
                        all.computeIfAbsent(at, deed -> new LinkedHashSet<>())
                            .addAll(exampleResult.about())));
    return all;
  }
}
