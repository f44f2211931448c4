package org.candour.config.lint;

import java.util.stream.Stream;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;

/** Reports {@code other person than} or {@code other agency than} where it names a later step. */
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

    return apart.step().flatMap(review::step).stream()
        .filter(earlier -> review.from(step.id()).contains(earlier.id()))
        .flatMap(later -> found(review, step, key, "a step that comes after it"));
  }

  private static Stream<Violation> found(ReviewType review, Step step, String key, String with) {
    String path = StepTraversal.path(review, step);
    return Stream.of(Violation.conflict(path, key, with));
  }
}
