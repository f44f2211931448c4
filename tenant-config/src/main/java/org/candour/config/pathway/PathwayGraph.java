package org.candour.config.pathway;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard.After;

/** The dependencies between the steps of a review type. */
public final class PathwayGraph {
  private final ReviewType review;
  private final Map<String, Map<String, Set<String>>> required = new HashMap<>();

  public PathwayGraph(ReviewType review) {
    this.review = review;
  }

  /** Returns the document path of a review type. */
  public static String path(ReviewType review) {
    return review.isOfCase() ? "case duties" : "reviews." + review.id();
  }

  /** Returns the document path of a review type's steps. */
  public static String stepsPath(ReviewType review) {
    return review.isOfCase() ? path(review) : path(review) + ".steps";
  }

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

  /** Writes each link as a step id, or as {@code step=outcome} if that outcome is needed. */
  public static List<String> linkCodes(List<After> prerequisites) {
    return prerequisites.stream()
        .flatMap(
            link ->
                link.outcomes().isEmpty()
                    ? Stream.of(link.step())
                    : link.outcomes().stream().sorted().map(outcome -> link.step() + "=" + outcome))
        .toList();
  }

  /** Returns the links that must all be satisfied, without the alternatives. */
  public static Stream<After> neededLinks(Step step) {
    Stream<After> own =
        Stream.concat(step.guard().after().stream(), step.guard().answered().stream());
    return step instanceof Step.Endorsement endorsement
        ? Stream.concat(Stream.of(new After(endorsement.of(), Set.of())), own)
        : own;
  }

  /** Returns the outcomes that earlier steps must have had for this step to apply, by step id. */
  Map<String, Set<String>> requiredOutcomes(Step step) {
    Map<String, Set<String>> known = required.putIfAbsent(step.id(), Map.of());
    if (known != null) {
      return known;
    }
    Map<String, Set<String>> all = new LinkedHashMap<>();
    // A step that follows several branches applies if any of them is taken.
    Stream.of(
            neededLinks(step).filter(link -> link.outcomes().isEmpty()).toList(),
            step.guard().either())
        .forEach(links -> all.putAll(shared(links)));
    neededLinks(step)
        .filter(link -> !link.outcomes().isEmpty())
        .forEach(link -> all.putAll(through(link)));
    required.put(step.id(), all);
    return all;
  }

  private Map<String, Set<String>> through(After link) {
    Map<String, Set<String>> all =
        new LinkedHashMap<>(review.step(link.step()).map(this::requiredOutcomes).orElse(Map.of()));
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
}
