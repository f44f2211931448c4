package org.candour.config.check;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.check.SemanticChecks.Violation;
import org.candour.config.defect.FrameworkError.Kind;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;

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
                          return new Violation(
                              List.of(path + ".takes a reason", path),
                              Kind.NOT_TOGETHER,
                              List.of("held", "who: " + step.owner().name()));
                        }));
  }
}
