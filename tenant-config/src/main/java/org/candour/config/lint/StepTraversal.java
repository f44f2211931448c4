package org.candour.config.lint;

import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.pathway.StepMatcher;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;

/** Lists a step's prerequisites and time limits, as the semantic checks need them. */
final class StepTraversal {
  private StepTraversal() {}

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

  /**
   * Returns whether the review has the step that {@code move} names, with all the named outcomes.
   */
  static boolean has(ReviewType review, StepMatcher matcher) {
    return review
        .step(matcher.step())
        .map(step -> StepGraph.outcomeIds(step).containsAll(matcher.outcomes()))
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
  static void limits(Step step, BiConsumer<Integer, TimeLimit> check) {
    IntStream.range(0, step.limits().size())
        .filter(i -> !isAccompanyingTarget(step.limits(), i))
        .forEach(i -> check.accept(i, step.limits().get(i)));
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
}
