package org.candour.config.lint;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;

/** Warns of a step that follows a decision but is dropped when that decision ends the review. */
final class DroppedStepCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            UnreachableSteps.dropped(review, step).stream()
                .map(
                    finding ->
                        new Violation(
                            List.of(StepTraversal.path(review, step)),
                            Kind.DROPPED_WHEN_CLOSED,
                            List.of(step.name(), finding.why()))));
  }
}
