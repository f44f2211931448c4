package org.candour.domain.pathway;

import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * An immutable list of steps in framework order, indexed by id because evaluating a case looks up
 * steps thousands of times.
 */
final class StepList extends AbstractList<Step> implements RandomAccess {
  private final Step[] steps;
  private final Optional<Step.Obligation> appointingStep;
  private final Map<String, Step> byId = new LinkedHashMap<>();
  private final Map<String, Integer> positions = new HashMap<>();
  private final Map<String, Set<String>> from = new ConcurrentHashMap<>();
  private final Map<String, List<Step>> ahead = new HashMap<>();
  private final Map<String, List<TimeLimit>> back = new HashMap<>();
  private final Set<String> planned = new HashSet<>();

  /** The direct successors of each step. */
  private final Map<String, Set<String>> next = new HashMap<>();

  private final Map<Class<?>, Object> derived = new ConcurrentHashMap<>();

  private StepList(List<Step> steps) {
    this.steps = steps.toArray(Step[]::new);
    steps.forEach(this::index);
    for (int position = 0; position < this.steps.length; position++) {
      positions.putIfAbsent(this.steps[position].id(), position);
    }
    this.appointingStep =
        steps.stream()
            .filter(step -> step instanceof Step.Obligation duty && duty.appoints().isPresent())
            .map(Step.Obligation.class::cast)
            .findFirst();
  }

  private void index(Step step) {
    byId.putIfAbsent(step.id(), step);
    step.guard().prerequisites().forEach(way -> addSuccessor(way.step(), step));
    if (step instanceof Step.Endorsement endorsement) {
      addSuccessor(endorsement.of(), step);
    }
    for (TimeLimit limit : step.limits()) {
      if (limit.shape() instanceof TimeLimitShape.NotBefore notBefore
          && notBefore.anchor() instanceof DeadlineAnchor.StepMet first
          && !notBefore.gap().gap().endsAtExactTime()) {
        back.computeIfAbsent(first.step(), id -> new ArrayList<>())
            .add(back(step, limit, notBefore));
      }
      if (limit.shape() instanceof TimeLimitShape.Ahead otherAhead
          && otherAhead.anchor() instanceof DeadlineAnchor.StepPlanned plan) {
        ahead.computeIfAbsent(plan.step(), id -> new ArrayList<>()).add(step);
      }
      limit.shape().anchors().stream()
          .flatMap(DeadlineAnchor::parts)
          .filter(DeadlineAnchor.StepPlanned.class::isInstance)
          .forEach(plan -> planned.add(((DeadlineAnchor.StepPlanned) plan).step()));
    }
  }

  private void addSuccessor(String earlier, Step step) {
    next.computeIfAbsent(earlier, id -> new LinkedHashSet<>()).add(step.id());
  }

  /**
   * Derives the converse of a "not before" limit: the earlier step is due in time for the later
   * step's planned date.
   */
  private static TimeLimit back(Step step, TimeLimit limit, TimeLimitShape.NotBefore notBefore) {
    DeadlineAnchor plan =
        new DeadlineAnchor.StepPlanned(step.id(), "the planned date of “" + step.name() + "”");
    return new TimeLimit(
        limit.rule(), new TimeLimitShape.Ahead(notBefore.gap(), plan), false, Optional.empty());
  }

  static StepList of(List<Step> steps) {
    return steps instanceof StepList already ? already : new StepList(steps);
  }

  @Override
  public Step get(int index) {
    return steps[index];
  }

  @Override
  public int size() {
    return steps.length;
  }

  @Override
  public Spliterator<Step> spliterator() {
    return Arrays.spliterator(steps);
  }

  Optional<Step.Obligation> appointingStep() {
    return appointingStep;
  }

  Optional<Step> byId(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  int positionOf(String id) {
    return positions.getOrDefault(id, -1);
  }

  Map<String, Step> byId() {
    return Collections.unmodifiableMap(byId);
  }

  /** Returns the steps that must be done a minimum time before this one. */
  List<Step> aheadOf(String step) {
    return Collections.unmodifiableList(ahead.getOrDefault(step, List.of()));
  }

  List<TimeLimit> impliedLimits(String step) {
    return Collections.unmodifiableList(back.getOrDefault(step, List.of()));
  }

  /** Returns whether any time limit is counted from this step's planned date. */
  boolean countsFromPlanOf(String step) {
    return planned.contains(step);
  }

  /** Returns the step and all its direct and indirect successors. */
  Set<String> from(String step) {
    return from.computeIfAbsent(step, this::collectSuccessors);
  }

  <T> T derived(Class<T> kind, Supplier<T> derivation) {
    // One derivation may use another, which computeIfAbsent does not allow.
    if (!derived.containsKey(kind)) {
      derived.putIfAbsent(kind, derivation.get());
    }
    return kind.cast(Objects.requireNonNull(derived.get(kind)));
  }

  private Set<String> collectSuccessors(String step) {
    Set<String> all = new LinkedHashSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(step));
    while (!open.isEmpty()) {
      String stepId = open.remove();
      if (all.add(stepId)) {
        open.addAll(next.getOrDefault(stepId, Set.of()));
      }
    }
    return Collections.unmodifiableSet(all);
  }
}
