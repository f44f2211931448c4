package org.candour.config.lint;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.pathway.StepMatcher;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;

/** Helpers for visiting every review step and case duty, and for building their document paths. */
final class StepTraversal {
  private StepTraversal() {}

  static Stream<Violation> each(
      Framework framework, BiFunction<ReviewType, Step, Stream<Violation>> check) {
    return framework.pathways().stream()
        .flatMap(review -> review.steps().stream().flatMap(step -> check.apply(review, step)));
  }

  static String path(ReviewType review, Step step) {
    return review.isOfCase()
        ? "case duties." + step.id()
        : "reviews." + review.id() + ".steps." + step.id();
  }

  /**
   * Returns a step's prerequisites: those it declares and, for an endorsement, the decision being
   * endorsed.
   */
  static Stream<StepGuard.After> prerequisites(Step step) {
    Stream<StepGuard.After> after = step.guard().after().stream();
    return step instanceof Step.Endorsement endorsement
        ? Stream.concat(Stream.of(new StepGuard.After(endorsement.of(), Set.of())), after)
        : after;
  }

  /** Returns the ids of a step's options, outcomes or answers. */
  static Stream<String> outcomes(Step step) {
    return StepGraph.outcomes(step).stream().map(Option::id);
  }

  /**
   * Returns whether the review has the step that {@code move} names, with all the named outcomes.
   */
  static boolean has(ReviewType review, StepMatcher matcher) {
    return review
        .step(matcher.step())
        .map(step -> outcomes(step).toList().containsAll(matcher.outcomes()))
        .orElse(false);
  }

  /** Returns a step's deadlines, excluding targets. The close of a window counts as a deadline. */
  static Stream<TimeLimitShape.Within> deadlines(Step step) {
    return step.limits().stream()
        .filter(limit -> !limit.target())
        .flatMap(limit -> deadlines(limit.shape()));
  }

  private static Stream<TimeLimitShape.Within> deadlines(TimeLimitShape shape) {
    if (shape instanceof TimeLimitShape.Between between) {
      return Stream.of(new TimeLimitShape.Within(between.window().closes(), between.anchor()));
    }
    if (shape instanceof TimeLimitShape.Within within) {
      return Stream.of(within);
    }
    return shape instanceof TimeLimitShape.Earliest earliest
        ? earliest.of().stream()
        : Stream.empty();
  }

  /**
   * Applies a check to each of a step's limits and its index. Skips a target that accompanies a
   * limit, because both count from the same event.
   */
  static Stream<Violation> limits(
      Step step, BiFunction<Integer, TimeLimit, Stream<Violation>> check) {
    return IntStream.range(0, step.limits().size())
        .filter(i -> !isAccompanyingTarget(step.limits(), i))
        .boxed()
        .flatMap(i -> check.apply(i, step.limits().get(i)));
  }

  private static boolean isAccompanyingTarget(List<TimeLimit> limits, int number) {
    TimeLimit timeLimit = limits.get(number);
    return timeLimit.target()
        && limits.subList(0, number).stream()
            .anyMatch(
                l ->
                    l.rule().equals(timeLimit.rule())
                        && l.shape().anchors().equals(timeLimit.shape().anchors()));
  }

  /**
   * Builds a violation located in a time limit. The first limit may be written inline in the step,
   * so the keys are looked up there too.
   */
  static Violation violationInLimit(
      ReviewType review, Step step, int number, List<String> keys, Kind kind, String... arguments) {
    List<String> paths = new ArrayList<>();
    for (String key : keys) {
      paths.add(path(review, step) + "." + key);
      paths.add(path(review, step) + ".limits[" + number + "]." + key);
      paths.add(path(review, step) + ".limits[" + (number - 1) + "]." + key);
    }
    return new Violation(paths, kind, List.of(arguments));
  }
}
