package org.candour.domain.pathway;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.StepGuard.After;

/** The dependencies between the steps of a review type. */
public final class StepGraph {
  private StepGraph() {}

  /** Returns a step's options, outcomes or answers. */
  public static List<Option> outcomes(Step step) {
    if (step instanceof Step.Obligation duty) {
      return duty.answers();
    }
    List<DecisionOption> options =
        step instanceof Step.Decision decision
            ? decision.options()
            : ((Step.Endorsement) step).options();
    return options.stream().map(option -> new Option(option.id(), option.label())).toList();
  }

  public static List<String> outcomeIds(Step step) {
    return outcomes(step).stream().map(Option::id).toList();
  }

  /** Returns the ids of the steps that are repeated after an outcome. */
  public static List<String> repeatedAfter(Step step, String outcome) {
    Stream<String> sentBack =
        step instanceof Step.Endorsement endorsement
            ? endorsement.outcome(outcome).stream()
                .filter(found -> found.effect() == EndorsementOutcome.Effect.RETURNS)
                .map(found -> endorsement.of())
            : Stream.empty();
    return Stream.concat(sentBack, step.effect(outcome).reopens().stream().sorted())
        .distinct()
        .toList();
  }

  /** Returns everything that a step waits for, including the decision that it responds to. */
  public static List<After> links(Step step) {
    return Stream.concat(neededLinks(step), step.guard().either().stream()).distinct().toList();
  }

  /** Returns the links that must all be satisfied, without the alternatives. */
  public static Stream<After> neededLinks(Step step) {
    Stream<After> own =
        Stream.concat(step.guard().after().stream(), step.guard().answered().stream());
    return step instanceof Step.Endorsement endorsement
        ? Stream.concat(Stream.of(new After(endorsement.of(), Set.of())), own)
        : own;
  }

  /** Returns the length of the longest chain of these steps that leads to each of them. */
  static Map<String, Integer> depths(List<Step> steps) {
    Map<String, Step> byId = new HashMap<>();
    steps.forEach(step -> byId.put(step.id(), step));
    Map<String, Integer> depths = new HashMap<>();
    steps.forEach(step -> depth(step, byId, depths));
    return depths;
  }

  private static int depth(Step step, Map<String, Step> steps, Map<String, Integer> depths) {
    Integer known = depths.putIfAbsent(step.id(), 0); // The provisional value ends a cycle.
    if (known != null) {
      return known;
    }
    int depth = 0;
    for (After link : links(step)) {
      Step earlier = steps.get(link.step());
      if (earlier != null) {
        depth = Math.max(depth, depth(earlier, steps, depths) + 1);
      }
    }
    depths.put(step.id(), depth);
    return depth;
  }

  /** Returns whether an outcome makes its own step start again, so that nothing can follow it. */
  public static boolean undoesItself(ReviewType review, Step step, String outcome) {
    return step.goesBack(outcome)
        || repeatedAfter(step, outcome).stream()
            .anyMatch(id -> review.from(id).contains(step.id()));
  }

  /** Returns whether a step's prerequisites can be met after an earlier step has this outcome. */
  public static boolean follows(ReviewType review, Step step, Step earlier, String outcome) {
    return new Branch(review, earlier.id(), outcome, new HashMap<>()).includes(step.id());
  }

  /** Returns whether an outcome leads to the task of opening another review. */
  public static boolean startsAnother(ReviewType review, Step step, String outcome) {
    return review.steps().stream()
        .filter(later -> later.opens().isPresent() && review.precedes(step.id(), later.id()))
        .anyMatch(later -> follows(review, later, step, outcome));
  }

  /** The steps that still apply once one step has a given outcome, as the engine decides it. */
  private record Branch(
      ReviewType review, String decided, String outcome, Map<String, Boolean> known) {

    boolean includes(String id) {
      Boolean before = known.putIfAbsent(id, true);
      if (before != null) {
        return before;
      }
      boolean included = review.step(id).map(this::isOpen).orElse(true);
      known.put(id, included);
      return included;
    }

    private boolean isOpen(Step step) {
      List<After> all = step.guard().after();
      return Stream.of(all, step.guard().either())
              .allMatch(ways -> ways.isEmpty() || ways.stream().anyMatch(this::isOpen))
          && all.stream().allMatch(way -> way.outcomes().isEmpty() || isOpen(way))
          && (!(step instanceof Step.Endorsement endorsement) || includes(endorsement.of()));
    }

    private boolean isOpen(After way) {
      return way.step().equals(decided)
          ? way.outcomes().isEmpty() || way.outcomes().contains(outcome)
          : includes(way.step());
    }
  }

  /** Whether an outcome accepts a document, rather than sending it back or abandoning it. */
  public static boolean approves(Step step, String outcome) {
    boolean returns =
        step instanceof Step.Endorsement endorsement
            && endorsement
                .outcome(outcome)
                .filter(found -> found.effect() == EndorsementOutcome.Effect.RETURNS)
                .isPresent();
    boolean abandons =
        step.effect(outcome).closes()
            && outcomes(step).stream()
                .anyMatch(other -> !step.effect(other.id()).closes() && approves(step, other.id()));
    return !returns && !abandons && step.effect(outcome).reopens().isEmpty();
  }
}
