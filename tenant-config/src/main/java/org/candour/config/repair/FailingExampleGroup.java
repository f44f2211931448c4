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
import org.candour.config.tree.PolicyNode;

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
   * Groups failures by the rule that caused them, largest group first. An example that was not run
   * is in none, so it is never repaired or removed.
   *
   * @param changed the rules that differ between the draft and the previous version
   */
  public static List<FailingExampleGroup> groups(
      List<ExampleResult> failing, Collection<String> changed) {
    Map<String, List<ExampleResult>> groups = new LinkedHashMap<>();
    for (ExampleResult result : failing.stream().filter(ExampleResult::wasRun).toList()) {
      groups.computeIfAbsent(reason(result, changed), rule -> new ArrayList<>()).add(result);
    }
    return groups.entrySet().stream()
        .map(group -> new FailingExampleGroup(group.getKey(), group.getValue()))
        .sorted(
            (failingExampleGroup, other) ->
                other.results().size() - failingExampleGroup.results().size())
        .toList();
  }

  /** Picks the most likely cause, preferring a changed rule, since the example passed before. */
  private static String reason(ExampleResult result, Collection<String> changed) {
    return first(result.about(), changed)
        .or(() -> changed.size() == 1 ? changed.stream().findFirst() : Optional.empty())
        .or(() -> first(result.rules().stream().sorted().toList(), changed))
        .or(() -> result.about().stream().findFirst())
        .or(() -> result.rules().stream().sorted().findFirst())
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

  static boolean canBeAccepted(ExampleResult result) {
    return !result.now().isEmpty()
        && !result.now().containsKey(List.of())
        && PolicyNode.of(result.now().get(List.of("refused"))).texts().stream()
            .noneMatch(IMPOSSIBLE::contains);
  }

  /** Returns the distinct document paths of the examples. */
  public List<String> paths() {
    return results.stream().map(result -> result.location().path()).distinct().toList();
  }

  /** Returns the rules that block each action, by the action's path. */
  Map<String, Set<String>> blockingRules() {
    Map<String, Set<String>> all = new LinkedHashMap<>();
    results.forEach(
        result ->
            result
                .barred()
                .ifPresent(
                    at ->
                        all.computeIfAbsent(at, action -> new LinkedHashSet<>())
                            .addAll(result.about())));
    return all;
  }
}
