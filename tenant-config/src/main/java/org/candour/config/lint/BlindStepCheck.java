package org.candour.config.lint;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Reports {@code blind to} between two steps where one follows the other or both have the same
 * owner.
 */
final class BlindStepCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            review.blind().getOrDefault(step.id(), Set.of()).stream()
                .flatMap(other -> review.step(other).stream())
                .flatMap(other -> findConflicts(review, step, other))
                .map(
                    why ->
                        new Violation(
                            List.of(
                                StepTraversal.path(review, step) + ".blind to",
                                StepTraversal.path(review, step)),
                            Kind.NOT_TOGETHER,
                            why)));
  }

  private static Stream<List<String>> findConflicts(ReviewType review, Step step, Step other) {
    String blind = "blind to: " + other.id();
    if (review.from(other.id()).contains(step.id())
        || review.from(step.id()).contains(other.id())) {
      return Stream.of(List.of(blind, "a step that comes after the other"));
    }
    return step.owner().code().equals(other.owner().code())
        ? Stream.of(List.of(blind, "who: " + step.owner().name()))
        : Stream.empty();
  }
}
