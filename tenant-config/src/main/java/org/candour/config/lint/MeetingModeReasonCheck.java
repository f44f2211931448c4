package org.candour.config.lint;

import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Reports a required reason that depends on how a meeting is held, at a step that is not owned by a
 * body.
 */
final class MeetingModeReasonCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    if (!(step.owner() instanceof Owner.OfBody)
        && step.guard().reasons().stream().anyMatch(reason -> reason.held().isPresent())) {
      found.at("takes a reason", Kind.NOT_TOGETHER, "held", "who: " + step.owner().name());
    }
  }
}
