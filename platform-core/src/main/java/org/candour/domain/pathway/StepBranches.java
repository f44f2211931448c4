package org.candour.domain.pathway;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.pathway.StepGuard.After;

/** Finds the branches that each step is on, from the links between steps. */
public final class StepBranches {
  private final Function<String, List<After>> needed;
  private final Function<String, List<After>> alternatives;
  private final Function<String, Optional<String>> decided;
  private final Map<String, Map<String, Set<String>>> required = new HashMap<>();
  private final Map<String, Set<Map<String, Set<String>>>> routes = new HashMap<>();

  /**
   * Takes the links of a step that must all be satisfied, those of which one is enough, and the
   * decision that it responds to.
   */
  public StepBranches(
      Function<String, List<After>> needed,
      Function<String, List<After>> alternatives,
      Function<String, Optional<String>> decided) {
    this.decided = decided;
    this.needed = needed;
    this.alternatives = alternatives;
  }

  public static StepBranches in(ReviewType review) {
    return new StepBranches(
        id ->
            review.step(id).stream()
                .flatMap(
                    step ->
                        Stream.concat(
                            step.guard().after().stream(), step.guard().answered().stream()))
                .toList(),
        id -> review.step(id).map(step -> step.guard().either()).orElse(List.of()),
        id ->
            review
                .step(id)
                .filter(Step.Endorsement.class::isInstance)
                .map(step -> ((Step.Endorsement) step).of()));
  }

  /** Returns the outcomes that earlier steps must have had for this step to apply, by step id. */
  public Map<String, Set<String>> of(String step) {
    Map<String, Set<String>> known = required.putIfAbsent(step, Map.of());
    if (known != null) {
      return known;
    }
    Map<String, Set<String>> all = new LinkedHashMap<>();
    // A step that follows several branches applies if any of them is taken.
    narrow(all, shared(needed.apply(step)));
    narrow(all, shared(alternatives.apply(step)));
    needed.apply(step).stream()
        .filter(link -> !link.outcomes().isEmpty())
        .forEach(link -> narrow(all, through(link)));
    decided.apply(step).ifPresent(decision -> narrow(all, of(decision)));
    required.put(step, all);
    return all;
  }

  /** Returns whether some way to one step agrees with some way to another. */
  public boolean canBothApply(String first, String second) {
    return ways(first).stream()
        .anyMatch(
            way ->
                ways(second).stream().anyMatch(other -> !both(way, other).containsValue(Set.of())));
  }

  /** Returns what a step needs by each of the links that lead to it. */
  private Set<Map<String, Set<String>>> ways(String step) {
    Set<Map<String, Set<String>>> known = routes.putIfAbsent(step, Set.of(of(step)));
    if (known != null) {
      return known;
    }
    List<After> links =
        alternatives.apply(step).isEmpty() ? needed.apply(step) : alternatives.apply(step);
    Set<Map<String, Set<String>>> ways = new HashSet<>();
    for (After link : links) {
      ways(link.step()).forEach(way -> ways.add(both(both(way, through(link)), of(step))));
    }
    if (!ways.isEmpty()) {
      routes.put(step, ways);
    }
    return ways(step);
  }

  private static Map<String, Set<String>> both(
      Map<String, Set<String>> first, Map<String, Set<String>> second) {
    Map<String, Set<String>> all = new HashMap<>(first);
    narrow(all, second);
    return all;
  }

  private Map<String, Set<String>> through(After link) {
    Map<String, Set<String>> all = new LinkedHashMap<>(of(link.step()));
    if (!link.outcomes().isEmpty()) {
      all.put(link.step(), link.outcomes());
    }
    return all;
  }

  private Map<String, Set<String>> shared(List<After> links) {
    List<Map<String, Set<String>>> each = links.stream().map(this::through).toList();
    Map<String, Set<String>> shared = new LinkedHashMap<>();
    each.forEach(
        outcomes ->
            outcomes.forEach(
                (step, ids) -> shared.computeIfAbsent(step, id -> new HashSet<>()).addAll(ids)));
    shared
        .keySet()
        .removeIf(step -> each.stream().anyMatch(outcomes -> !outcomes.containsKey(step)));
    return shared;
  }

  private static void narrow(Map<String, Set<String>> all, Map<String, Set<String>> further) {
    further.forEach(
        (step, outcomes) ->
            all.merge(
                step,
                outcomes,
                (first, second) ->
                    first.stream().filter(second::contains).collect(Collectors.toSet())));
  }
}
