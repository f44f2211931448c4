package org.candour.config.lint;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;

/**
 * Reports {@code only who answered} where the step, or the earlier step it names, is not answered
 * separately by each agency.
 */
final class OnlyWhoAnsweredCheck implements SemanticChecks.Check {
  private static final String KEY = "only who answered";

  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            step.guard().answered().stream()
                .flatMap(how -> findConflict(review, step, how).stream())
                .limit(1)
                .map(
                    why -> {
                      String path = StepTraversal.path(review, step);
                      return Violation.conflict(path, KEY, why);
                    }));
  }

  private static Optional<String> findConflict(ReviewType review, Step step, StepGuard.After how) {
    if (!(step.owner() instanceof Owner.ByAgency)) {
      return Optional.of("who: " + step.owner().name());
    }
    return review
        .step(how.step())
        .filter(earlier -> !(earlier.owner() instanceof Owner.ByAgency))
        .map(earlier -> "a step of " + earlier.owner().name());
  }
}
