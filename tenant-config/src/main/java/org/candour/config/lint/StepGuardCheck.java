package org.candour.config.lint;

import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;

/** Checks the conditions on who may take a step, and with what reason. */
final class StepGuardCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    checkSeparations(review, step, found);
    checkReasons(step, found);
  }

  /** Reports {@code other person than} or {@code other agency than} where it names a later step. */
  private static void checkSeparations(ReviewType review, Step step, Violations found) {
    for (StepGuard.Separation apart : step.guard().separations()) {
      if (apart.step().filter(review.from(step.id())::contains).isPresent()) {
        String key = apart.agency() ? "other agency than" : "other person than";
        found.conflict(key, "a step that comes after it");
      }
    }
  }

  /**
   * Reports a required reason that depends on how a meeting is held, at a step that is not owned by
   * a body.
   */
  private static void checkReasons(Step step, Violations found) {
    if (!(step.owner() instanceof Owner.OfBody)
        && step.guard().reasons().stream().anyMatch(reason -> reason.held().isPresent())) {
      found.at("takes a reason", Kind.NOT_TOGETHER, "held", "who: " + step.owner().name());
    }
  }
}
