package org.candour.config.lint;

import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Reports a recurring step that cannot recur: a decision, an endorsement, a step that each agency
 * answers once, or a step whose {@code until} names itself.
 */
final class InvalidRecurrenceCheck implements SemanticChecks.StepCheck {
  private static final List<String> KEYS = List.of("every", "until");

  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    StepTraversal.limits(
        step,
        (number, limit) ->
            step.recurrence()
                .filter(again -> limit.shape().equals(again))
                .flatMap(again -> findConflict(step, again.until()))
                .ifPresent(why -> found.inLimit(number, KEYS, Kind.NOT_TOGETHER, "every", why)));
  }

  private static Optional<String> findConflict(Step step, Optional<String> until) {
    if (step instanceof Step.Decision) {
      return Optional.of("decision");
    }
    if (step instanceof Step.Endorsement) {
      return Optional.of("endorsement");
    }
    if (step.owner() instanceof Owner.ByAgency each) {
      return Optional.of(each.name());
    }
    return until.filter(step.id()::equals).map(itself -> "until: " + itself);
  }
}
