package org.candour.config.lint;

import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;

/** Reports {@code other person than} or {@code other agency than} where it names a later step. */
final class SeparationOfDutiesCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    for (StepGuard.Separation apart : step.guard().separations()) {
      if (apart.step().filter(review.from(step.id())::contains).isPresent()) {
        String key = apart.agency() ? "other agency than" : "other person than";
        found.conflict(key, "a step that comes after it");
      }
    }
  }
}
