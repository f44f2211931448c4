package org.candour.config.lint;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;

/**
 * Reports a recurring step that cannot recur: a decision, an endorsement, a step that each agency
 * answers once, or a step whose {@code until} names itself.
 */
final class InvalidRecurrenceCheck implements SemanticChecks.Check {
  private static final List<String> KEYS = List.of("every", "until");

  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            StepTraversal.limits(
                step,
                (number, limit) ->
                    step.recurrence().filter(again -> limit.shape().equals(again)).stream()
                        .flatMap(again -> findConflict(step, again.until()).stream())
                        .map(
                            why ->
                                StepTraversal.violationInLimit(
                                    review, step, number, KEYS, Kind.NOT_TOGETHER, "every", why))));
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
