package org.candour.config.lint;

import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Reports a decision that names a kind of business which its owner does not define. */
final class UnknownBusinessCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    if (step instanceof Step.Decision decision) {
      String noun = "type of business of " + decision.owner().name();
      decision
          .business()
          .filter(kind -> !has(framework, decision.owner(), kind))
          .ifPresent(kind -> found.dangling("business", noun, kind));
    }
  }

  private static boolean has(Framework framework, Owner owner, String kind) {
    if (!(owner instanceof Owner.OfBody ofBody)) {
      return false;
    }
    Constitution body = framework.bodies().get(ofBody.body());
    return body != null && body.business().containsKey(kind);
  }
}
