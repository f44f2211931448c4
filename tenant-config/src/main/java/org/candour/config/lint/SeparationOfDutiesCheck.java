package org.candour.config.lint;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;

/**
 * Reports {@code other person than} or {@code other agency than} where it names a later step, or
 * where a body owns either step. For a body, the member who acted is not known.
 */
final class SeparationOfDutiesCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            step.guard().separations().stream().flatMap(apart -> of(review, step, apart)));
  }

  private static Stream<Violation> of(ReviewType review, Step step, StepGuard.Separation apart) {
    String key = apart.agency() ? "other agency than" : "other person than";
    if (step.owner() instanceof Owner.OfBody) {
      return found(review, step, key, "who: " + step.owner().name());
    }
    return apart.step().flatMap(review::step).stream()
        .flatMap(
            earlier ->
                review.from(step.id()).contains(earlier.id())
                    ? found(review, step, key, "a step that comes after it")
                    : earlier.owner() instanceof Owner.OfBody
                        ? found(review, step, key, "a step of " + earlier.owner().name())
                        : Stream.empty());
  }

  private static Stream<Violation> found(ReviewType review, Step step, String key, String with) {
    String path = StepTraversal.path(review, step);
    return Stream.of(
        new Violation(List.of(path + "." + key, path), Kind.NOT_TOGETHER, List.of(key, with)));
  }
}
