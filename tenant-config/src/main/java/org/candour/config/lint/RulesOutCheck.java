package org.candour.config.lint;

import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;

/**
 * Reports an endorsement outcome whose {@code rules out} names an option that the decision does not
 * have, or that lets the decision pass instead of returning it.
 */
final class RulesOutCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    if (!(step instanceof Step.Endorsement endorsement)) {
      return;
    }
    Step decision = review.step(endorsement.of()).orElse(null);
    for (EndorsementOutcome outcome : endorsement.outcomes()) {
      String key = "outcomes." + outcome.id() + ".rules out";
      if (!outcome.rulesOut().isEmpty() && outcome.effect() == EndorsementOutcome.Effect.PASSES) {
        found.at(key, Kind.NOT_TOGETHER, "rules out", "then: goes on");
      } else if (decision != null) {
        outcome.rulesOut().stream()
            .filter(option -> !StepGraph.outcomeIds(decision).contains(option))
            .sorted()
            .forEach(option -> found.at(key, Kind.NO_ANSWER_TO_IT, option, decision.name()));
      }
    }
  }
}
