package org.candour.config.lint;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.pathway.TimeLimitShape;

/**
 * Reports a step that can never start, because of a dependency cycle or because it requires
 * incompatible outcomes of one step.
 */
final class UnreachableStepCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (ReviewType review : framework.pathways()) {
      Map<String, String> reasons = reasons(review);
      for (Step step : review.steps()) {
        if (reasons.containsKey(step.id())) {
          found.in(review, step).at("after", Kind.UNREACHABLE, step.name(), reasons.get(step.id()));
        }
      }
    }
  }

  /** Returns why each such step can never start, by step id. */
  static Map<String, String> reasons(ReviewType review) {
    RequiredOutcomes needs = new RequiredOutcomes(review.byId());
    Map<String, String> reasons = new HashMap<>();
    for (Step step : review.steps()) {
      needs
          .unreachableReason(step)
          .or(() -> findForwardDependency(review, step))
          .ifPresent(why -> reasons.put(step.id(), why));
    }
    return reasons;
  }

  /**
   * Detects a step whose alternative prerequisites all follow it, or whose guard refers to a later
   * step.
   */
  private static Optional<String> findForwardDependency(ReviewType review, Step step) {
    Set<String> later = review.from(step.id());
    List<After> either = step.guard().either();
    if (!either.isEmpty() && either.stream().allMatch(after -> later.contains(after.step()))) {
      return Optional.of("every step that it can follow comes after it");
    }
    if (step.guard().answered().stream().anyMatch(how -> later.contains(how.step()))) {
      return Optional.of("it depends on responses to a later step");
    }
    return step.guard().onlyWhen().stream()
        .flatMap(Criterion::steps)
        .filter(later::contains)
        .findFirst()
        .map(id -> "it depends on the outcome of “" + id + "”, which comes after it");
  }

  /** Computes the outcomes that each step requires of earlier steps, memoised per step. */
  private static final class RequiredOutcomes {
    private static final String WAITS_FOR_ITSELF =
        "it depends on a loop of steps that wait for each other";

    private final Map<String, Step> steps;
    private final Map<String, Map<String, Set<String>>> read = new HashMap<>();
    private final Map<String, String> never = new HashMap<>();
    private final Set<String> reading = new HashSet<>();

    RequiredOutcomes(Map<String, Step> steps) {
      this.steps = steps;
    }

    Optional<String> unreachableReason(Step step) {
      of(step);
      return Optional.ofNullable(never.get(step.id()));
    }

    private Map<String, Set<String>> of(Step step) {
      Map<String, Set<String>> known = read.get(step.id());
      if (known != null) {
        return known;
      }
      Map<String, Set<String>> all = new HashMap<>();
      reading.add(step.id());
      StepTraversal.prerequisites(step).forEach(after -> addPrerequisite(step, after, all));
      reading.remove(step.id());
      read.put(step.id(), all);
      return all;
    }

    private void addPrerequisite(Step step, After after, Map<String, Set<String>> all) {
      if (reading.contains(after.step())) {
        never.put(step.id(), WAITS_FOR_ITSELF);
        return;
      }
      Step before = steps.get(after.step());
      if (before == null) {
        return;
      }
      if (before instanceof Step.Obligation
          && before.recurrence().isPresent()
          && !before.items().reportsOnActions()
          && !ends(step, before, all)) {
        return;
      }
      of(before).forEach((of, outcomes) -> narrow(step, of, outcomes, all));
      if (never.containsKey(before.id())) {
        never.putIfAbsent(step.id(), never.getOrDefault(before.id(), ""));
      }
      narrow(step, after.step(), after.outcomes(), all);
    }

    /**
     * Follows a recurring step to the step that ends it, because it is complete only once that step
     * is.
     */
    private boolean ends(Step step, Step again, Map<String, Set<String>> all) {
      Optional<String> until = again.recurrence().flatMap(TimeLimitShape.Again::until);
      if (until.isEmpty()) {
        never.put(step.id(), "“" + again.name() + "” repeats indefinitely");
        return false;
      }
      addPrerequisite(step, new After(until.get(), Set.of()), all);
      return !never.containsKey(step.id());
    }

    private void narrow(Step step, String of, Set<String> outcomes, Map<String, Set<String>> all) {
      if (outcomes.isEmpty()) {
        return;
      }
      Set<String> both = new HashSet<>(all.getOrDefault(of, outcomes));
      both.retainAll(outcomes);
      if (both.isEmpty()) {
        never.put(step.id(), "it needs two incompatible outcomes of “" + of + "”");
      } else {
        all.put(of, both);
      }
    }
  }
}
