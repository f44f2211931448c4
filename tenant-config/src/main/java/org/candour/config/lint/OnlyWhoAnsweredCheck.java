package org.candour.config.lint;

import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;

/**
 * Reports {@code only who answered} where the step, or the earlier step it names, is not answered
 * separately by each agency.
 */
final class OnlyWhoAnsweredCheck implements SemanticChecks.StepCheck {

  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    step.guard().answered().stream()
        .flatMap(how -> findConflict(review, step, how).stream())
        .findFirst()
        .ifPresent(with -> found.conflict("only who answered", with));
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
