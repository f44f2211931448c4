package org.candour.config.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.check.SemanticChecks.Violation;
import org.candour.config.defect.FrameworkError.Kind;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.pathway.StepGuard;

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
                      return new Violation(
                          List.of(path + "." + KEY, path), Kind.NOT_TOGETHER, List.of(KEY, why));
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
