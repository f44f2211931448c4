package org.candour.web.people.auth;

import java.util.List;
import java.util.Optional;
import org.candour.config.pathway.StepSummary;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.progress.ReviewOutcome;

/**
 * One partnership's row in the demo's table of rules: how its policy decides on a referral.
 *
 * @param review the name of the type of review that is described
 * @param decisions the decisions on what follows a referral, in order
 */
public record RulesComparison(String partnership, String review, List<Decision> decisions) {
  /** A decision, in the words of the policy's diagram. */
  public record Decision(String decider, String quorum, String timeLimit) {}

  /** Describes the first type of review that leads to a decision; empty if there is none. */
  static Optional<RulesComparison> of(Framework framework) {
    return framework.offeredCaseTypes().stream()
        .map(type -> new RulesComparison(framework.name(), type.name(), decisions(framework, type)))
        .filter(row -> !row.decisions().isEmpty())
        .findFirst();
  }

  private static List<Decision> decisions(Framework framework, ReviewType type) {
    return ReviewOutcome.mainDecisions(type).stream()
        .map(step -> new StepSummary(framework, type, step))
        .map(
            step ->
                new Decision(
                    step.owner(),
                    step.quorum().isEmpty() ? "Does not apply" : step.quorum(),
                    step.deadline()))
        .toList();
  }
}
