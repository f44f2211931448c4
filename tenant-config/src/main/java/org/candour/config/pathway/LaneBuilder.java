package org.candour.config.pathway;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.pathway.PathwayLayout.Branch;
import org.candour.config.pathway.PathwayLayout.Fork;
import org.candour.config.pathway.PathwayLayout.Lane;
import org.candour.config.pathway.PathwayLayout.Position;
import org.candour.config.pathway.PathwayLayout.Row;
import org.candour.config.pathway.PathwayLayout.Tier;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard.After;

/** Arranges some steps of a review type in one lane, with a nested lane for each branch. */
final class LaneBuilder {
  /**
   * A longer fork goes below the steps that follow every outcome, so that it does not bury them.
   */
  private static final int SHORT_FORK = 4;

  /** Deeper branches would be too narrow to read, so their steps state what they follow instead. */
  private static final int MAX_NESTING = 4;

  private final int nesting;
  private final ReviewType review;
  private final PathwayGraph graph;
  private final List<Step> steps;
  private final Map<String, Integer> depths;
  private final List<Step> trunk = new ArrayList<>();

  /** The other steps, by the trunk step whose outcome they depend on. */
  private final Map<String, List<Step>> branching = new HashMap<>();

  LaneBuilder(ReviewType review, PathwayGraph graph, List<Step> steps, int nesting) {
    this.nesting = nesting;
    this.review = review;
    this.graph = graph;
    this.steps = steps;
    this.depths = PathwayGraph.depths(steps);
    for (Step step : steps.stream().sorted(Comparator.comparingInt(this::depth)).toList()) {
      trunk.stream()
          .filter(earlier -> nesting < MAX_NESTING && !outcomesNeeded(step, earlier).isEmpty())
          .findFirst()
          .ifPresentOrElse(
              gate -> branching.computeIfAbsent(gate.id(), id -> new ArrayList<>()).add(step),
              () -> trunk.add(step));
    }
  }

  /** Builds the lane, which starts after the given steps. */
  Lane lane(List<After> entry) {
    List<Row> rows = new ArrayList<>();
    List<After> exits = entry;
    for (int depth : trunk.stream().map(this::depth).distinct().toList()) {
      List<Step> tier = trunk.stream().filter(step -> depth(step) == depth).toList();
      rows.add(new Tier(above(tier, exits), tier, exits));
      exits = tier.stream().map(step -> new After(step.id(), Set.of())).toList();
      trunk.stream()
          .filter(step -> step instanceof Step.Decision || branching.containsKey(step.id()))
          .filter(step -> nesting < MAX_NESTING && forkDepth(step) == depth)
          .sorted(Comparator.comparingInt(step -> branchSteps(step).size()))
          .forEach(step -> rows.add(fork(step)));
    }
    return new Lane(rows, new Position(exits, List.of()));
  }

  private int depth(Step step) {
    return depths.getOrDefault(step.id(), 0);
  }

  private List<Step> branchSteps(Step gate) {
    return branching.getOrDefault(gate.id(), List.of());
  }

  /** Returns the gate's outcomes that lead to a step; empty if every outcome does. */
  private List<Option> outcomesNeeded(Step step, Step gate) {
    Set<String> needed = graph.requiredOutcomes(step).getOrDefault(gate.id(), Set.of());
    List<Option> all = PathwayGraph.outcomes(gate);
    List<Option> some = all.stream().filter(outcome -> needed.contains(outcome.id())).toList();
    return some.size() == all.size() ? List.of() : some;
  }

  /** Returns the depth of the tier under which a step's fork is drawn. */
  private int forkDepth(Step gate) {
    List<Step> inBranches = branchSteps(gate);
    int depth = depth(gate);
    for (Step step : trunk) {
      if (inBranches.stream().anyMatch(other -> review.precedes(other.id(), step.id()))) {
        return lastDepthAbove(depth, depth(step), gate);
      }
      if (inBranches.size() > SHORT_FORK
          || inBranches.stream().anyMatch(other -> review.precedes(step.id(), other.id()))) {
        depth = Math.max(depth, depth(step));
      }
    }
    return depth;
  }

  private int lastDepthAbove(int wanted, int limit, Step gate) {
    return trunk.stream()
        .mapToInt(this::depth)
        .filter(depth -> depth <= wanted && depth < limit)
        .reduce(depth(gate), Math::max);
  }

  private Fork fork(Step gate) {
    List<Option> all = PathwayGraph.outcomes(gate);
    Map<List<Option>, List<Step>> groups = new LinkedHashMap<>();
    steps.stream()
        .filter(step -> branchSteps(gate).stream().anyMatch(other -> other.id().equals(step.id())))
        .forEach(
            step ->
                groups
                    .computeIfAbsent(outcomesNeeded(step, gate), key -> new ArrayList<>())
                    .add(step));
    for (Option outcome : all) {
      if (groups.keySet().stream().noneMatch(outcomes -> outcomes.contains(outcome))) {
        groups.put(List.of(outcome), List.of());
      }
    }
    List<Branch> branches = new ArrayList<>();
    groups.forEach(
        (outcomes, inBranch) -> {
          After entry =
              new After(gate.id(), outcomes.stream().map(Option::id).collect(Collectors.toSet()));
          branches.add(
              new Branch(
                  outcomes,
                  new LaneBuilder(review, graph, inBranch, nesting + 1).lane(List.of(entry))));
        });
    branches.sort(
        Comparator.<Branch, Boolean>comparing(branch -> branch.lane().steps().count() > SHORT_FORK)
            .thenComparingInt(
                branch -> all.indexOf(branch.outcomes().get(branch.outcomes().size() - 1)))
            .thenComparingInt(branch -> branch.outcomes().size()));
    return new Fork(gate, branches);
  }

  /** A step inserted above a single step takes over its prerequisites. */
  private static Position above(List<Step> tier, List<After> exits) {
    Step first = tier.get(0);
    if (tier.size() == 1 && PathwayGraph.links(first).equals(first.guard().after())) {
      return new Position(first.guard().after(), List.of(first.id()));
    }
    List<String> before =
        tier.stream()
            .filter(step -> !(step instanceof Step.Endorsement))
            .filter(step -> !(step instanceof Step.Obligation duty && duty.byReferral()))
            .filter(step -> exits.isEmpty() || !Collections.disjoint(step.guard().after(), exits))
            .map(Step::id)
            .toList();
    return new Position(exits, before);
  }
}
