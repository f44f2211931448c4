package org.candour.config.lint;

import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;

/**
 * Reports a required reason that depends on how a meeting is held, at a step that is not owned by a
 * body.
 */
final class MeetingModeReasonCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            step.owner() instanceof Owner.OfBody
                ? Stream.empty()
                : step.guard().reasons().stream()
                    .filter(reason -> reason.held().isPresent())
                    .limit(1)
                    .map(
                        reason -> {
                          String path = StepTraversal.path(review, step);
                          return Violation.atKey(
                              path,
                              "takes a reason",
                              Kind.NOT_TOGETHER,
                              "held",
                              "who: " + step.owner().name());
                        }));
  }
}
