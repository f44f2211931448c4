package org.candour.domain.pathway;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.PathwayLayout.Branch;
import org.candour.domain.pathway.PathwayLayout.Fork;
import org.candour.domain.pathway.PathwayLayout.Lane;
import org.candour.domain.pathway.PathwayLayout.Position;
import org.candour.domain.pathway.PathwayLayout.Row;
import org.candour.domain.pathway.PathwayLayout.Tier;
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
  private final StepBranches graph;
  private final List<Step> steps;
  private final Map<String, Integer> depths;
  private final List<Step> trunk = new ArrayList<>();

  /** The other steps, by the trunk step whose outcome they depend on. */
  private final Map<String, List<Step>> branching = new HashMap<>();

  private LaneBuilder(
      ReviewType review, StepBranches graph, List<Step> steps, int nesting, Set<String> unnested) {
    this.nesting = nesting;
    this.review = review;
    this.graph = graph;
    this.steps = steps;
    this.depths = StepGraph.depths(steps);
    for (Step step : steps.stream().sorted(Comparator.comparingInt(this::depth)).toList()) {
      trunk.stream()
          .filter(earlier -> nesting < MAX_NESTING && !unnested.contains(step.id()))
          .filter(earlier -> !outcomesNeeded(step, earlier).isEmpty())
          .findFirst()
          .ifPresentOrElse(
              gate -> branching.computeIfAbsent(gate.id(), id -> new ArrayList<>()).add(step),
              () -> trunk.add(step));
    }
  }

  /**
   * Builds a lane, which starts after the given steps. A step leaves its branch if nesting it would
   * put any step above one that it waits for.
   *
   * @param apart whether other steps are drawn between it and its decision
   */
  static Lane build(
      ReviewType review,
      StepBranches graph,
      List<Step> steps,
      int nesting,
      List<After> entry,
      boolean apart) {
    Set<String> unnested = new HashSet<>();
    while (true) {
      LaneBuilder builder = new LaneBuilder(review, graph, steps, nesting, unnested);
      Lane lane = builder.lane(entry, apart);
      Optional<String> misplaced = builder.misplaced(lane);
      if (misplaced.isEmpty()) {
        return lane;
      }
      unnested.add(misplaced.get());
    }
  }

  /** Returns a nested step that is out of order with another step. */
  private Optional<String> misplaced(Lane lane) {
    List<String> drawn = lane.steps().map(Step::id).toList();
    Set<String> inTrunk = trunk.stream().map(Step::id).collect(Collectors.toSet());
    return drawn.stream()
        .flatMap(
            upper ->
                drawn.subList(drawn.indexOf(upper), drawn.size()).stream()
                    .filter(
                        lower -> review.precedes(lower, upper) && !review.precedes(upper, lower))
                    .flatMap(lower -> Stream.of(upper, lower)))
        .filter(id -> !inTrunk.contains(id))
        .findFirst();
  }

  private Lane lane(List<After> entry, boolean apart) {
    List<Row> rows = new ArrayList<>();
    List<After> exits = entry;
    boolean unclear = apart;
    for (int depth : trunk.stream().map(this::depth).distinct().toList()) {
      List<Step> tier = trunk.stream().filter(step -> depth(step) == depth).toList();
      rows.add(new Tier(above(tier, exits), tier, exits, stated(tier, exits, unclear)));
      exits = tier.stream().map(step -> new After(step.id(), Set.of())).toList();
      List<Step> gates =
          trunk.stream()
              .filter(step -> step instanceof Step.Decision || branching.containsKey(step.id()))
              .filter(step -> nesting < MAX_NESTING && forkDepth(step) == depth)
              .sorted(Comparator.comparingInt(step -> branchSteps(step).size()))
              .toList();
      for (Step gate : gates) {
        boolean directlyBelow =
            rows.get(rows.size() - 1) instanceof Tier && tier.equals(List.of(gate));
        rows.add(fork(gate, !directlyBelow));
      }
      unclear = gates.stream().anyMatch(gate -> !branchSteps(gate).isEmpty());
    }
    return new Lane(rows, position(exits, List.of()));
  }

  private Set<String> stated(List<Step> tier, List<After> above, boolean unclear) {
    return tier.stream()
        .filter(step -> unclear || !isImplied(step, above))
        .map(Step::id)
        .collect(Collectors.toSet());
  }

  /** Returns whether a step waits for what is drawn above it, and for nothing later than that. */
  private boolean isImplied(Step step, List<After> above) {
    List<After> links = StepGraph.links(step);
    return step.guard().either().size() < 2
        && links.containsAll(above)
        && links.stream()
            .filter(link -> !above.contains(link))
            .allMatch(
                link ->
                    link.outcomes().isEmpty()
                        && above.stream()
                            .anyMatch(drawn -> review.precedes(link.step(), drawn.step())));
  }

  private int depth(Step step) {
    return depths.getOrDefault(step.id(), 0);
  }

  private List<Step> branchSteps(Step gate) {
    return branching.getOrDefault(gate.id(), List.of());
  }

  /** Returns the gate's outcomes that lead to a step; empty if every outcome does. */
  private List<Option> outcomesNeeded(Step step, Step gate) {
    Set<String> needed = graph.of(step.id()).getOrDefault(gate.id(), Set.of());
    List<Option> all = StepGraph.outcomes(gate);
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

  private Fork fork(Step gate, boolean apart) {
    List<Option> all = StepGraph.outcomes(gate);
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
                  build(review, graph, inBranch, nesting + 1, List.of(entry), apart),
                  outcomes.stream()
                      .allMatch(outcome -> StepGraph.undoesItself(review, gate, outcome.id()))));
        });
    branches.sort(
        Comparator.<Branch, Boolean>comparing(branch -> branch.lane().steps().count() > SHORT_FORK)
            .thenComparingInt(
                branch -> all.indexOf(branch.outcomes().get(branch.outcomes().size() - 1)))
            .thenComparingInt(branch -> branch.outcomes().size()));
    return new Fork(gate, prerequisitesFirst(branches));
  }

  private List<Branch> prerequisitesFirst(List<Branch> preferred) {
    List<Branch> left = new ArrayList<>(preferred);
    List<Branch> ordered = new ArrayList<>();
    while (!left.isEmpty()) {
      Branch next =
          left.stream()
              .filter(branch -> left.stream().noneMatch(other -> waitsFor(branch, other)))
              .findFirst()
              .orElse(left.get(0));
      left.remove(next);
      ordered.add(next);
    }
    return ordered;
  }

  private boolean waitsFor(Branch branch, Branch other) {
    return !branch.outcomes().equals(other.outcomes())
        && branch
            .lane()
            .steps()
            .anyMatch(
                step ->
                    other
                        .lane()
                        .steps()
                        .anyMatch(earlier -> review.precedes(earlier.id(), step.id())));
  }

  /** A step inserted above a single step takes over its prerequisites. */
  private Position above(List<Step> tier, List<After> exits) {
    Step first = tier.get(0);
    List<After> after =
        tier.size() == 1 && StepGraph.links(first).equals(first.guard().after())
            ? first.guard().after()
            : exits;
    Set<String> earlier = after.stream().map(After::step).collect(Collectors.toSet());
    List<String> before =
        tier.stream()
            .filter(step -> !(step instanceof Step.Obligation duty && duty.byReferral()))
            .filter(
                step ->
                    after.isEmpty()
                        || StepGraph.links(step).stream()
                            .map(After::step)
                            .anyMatch(earlier::contains))
            .map(Step::id)
            .toList();
    return position(after, before);
  }

  /** A step under an outcome waits for its approvals, unless the steps below it do not. */
  private Position position(List<After> after, List<String> before) {
    Stream<After> approvals =
        review.steps().stream()
            .filter(
                step ->
                    after.stream()
                        .anyMatch(link -> !link.outcomes().isEmpty() && canSendBack(step, link)))
            .map(Step::id)
            .filter(approval -> before.stream().allMatch(later -> review.precedes(approval, later)))
            .filter(
                approval ->
                    after.stream().noneMatch(link -> review.from(approval).contains(link.step())))
            .map(approval -> new After(approval, Set.of()));
    return new Position(Stream.concat(after.stream(), approvals).toList(), before);
  }

  private boolean canSendBack(Step step, After decided) {
    return step instanceof Step.Endorsement approval
        && approval.of().equals(decided.step())
        && approval.outcomes().stream()
            .anyMatch(outcome -> outcome.effect() == EndorsementOutcome.Effect.RETURNS)
        && graph
            .of(step.id())
            .getOrDefault(decided.step(), decided.outcomes())
            .containsAll(decided.outcomes());
  }
}
