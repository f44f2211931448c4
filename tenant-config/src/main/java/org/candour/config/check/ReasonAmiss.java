package org.candour.config.check;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.check.Checks.Found;
import org.candour.config.defect.Defect.Kind;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;

/**
 * Reports a required reason that depends on how a meeting is held, at a step that is not owned by a
 * body.
 */
final class ReasonAmiss implements Checks.Check {
  @Override
  public Stream<Found> of(Framework framework) {
    return EveryStep.each(
        framework,
        (review, step) ->
            step.owner() instanceof Owner.OfBody
                ? Stream.empty()
                : step.guard().reasons().stream()
                    .filter(reason -> reason.held().isPresent())
                    .limit(1)
                    .map(
                        reason -> {
                          String path = EveryStep.path(review, step);
                          return new Found(
                              List.of(path + ".takes a reason", path),
                              Kind.NOT_TOGETHER,
                              List.of("held", "who: " + step.owner().name()));
                        }));
  }
}
