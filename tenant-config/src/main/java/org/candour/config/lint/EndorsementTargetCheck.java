package org.candour.config.lint;

import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Reports an endorsement of a step that is not a decision, and so has nothing to endorse. */
final class EndorsementTargetCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    if (step instanceof Step.Endorsement endorsement) {
      review
          .step(endorsement.of())
          .filter(of -> !(of instanceof Step.Decision))
          .map(of -> "“" + of.name() + "” is not a decision")
          .ifPresent(why -> found.at("on", Kind.UNREACHABLE, step.name(), why));
    }
  }
}
