package org.candour.config.lint;

import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Reports {@code requests} on a duty that sending a request could not complete, or that names a
 * step which agencies do not answer.
 */
final class RequestStepCheck implements SemanticChecks.StepCheck {

  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    findConflict(review, step).ifPresent(with -> found.conflict("requests", with));
  }

  private static Optional<String> findConflict(ReviewType review, Step step) {
    if (!(step instanceof Step.Obligation duty) || duty.requests().isEmpty()) {
      return Optional.empty();
    }
    if (duty.owner() instanceof Owner.ByAgency) {
      return Optional.of("who: " + duty.owner().name());
    }
    if (!duty.answers().isEmpty()) {
      return Optional.of("answers");
    }
    return review
        .step(duty.requests().get())
        .filter(returns -> !(returns.owner() instanceof Owner.ByAgency))
        .map(returns -> "a step of " + returns.owner().name());
  }
}
