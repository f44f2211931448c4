package org.candour.web.people.auth;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.pathway.StepSummary;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.engine.progress.ReviewOutcome;

/**
 * One partnership's row in the demo's table of rules: how its policy decides on a referral.
 *
 * @param review the name of the type of review that is described
 * @param decisions the decisions on what follows a referral, in order
 */
public record RulesComparison(String partnership, String review, List<Decision> decisions) {
  /**
   * A decision, in the words of the policy.
   *
   * @param notes what is decided, if there are several decisions, and who recommends it
   */
  public record Decision(
      String decider,
      List<String> notes,
      String quorum,
      List<StepSummary.FullDeadline> timeLimits) {}

  /** Describes the first type of review that leads to a decision; empty if there is none. */
  static Optional<RulesComparison> of(Framework framework) {
    return framework.offeredCaseTypes().stream()
        .map(type -> new RulesComparison(framework.name(), type.name(), decisions(framework, type)))
        .filter(row -> !row.decisions().isEmpty())
        .findFirst();
  }

  private static List<Decision> decisions(Framework framework, ReviewType type) {
    List<Step.Decision> steps = ReviewOutcome.mainDecisions(type);
    return steps.stream()
        .map(step -> new StepSummary(framework, type, step))
        .map(
            step ->
                new Decision(
                    step.owner(),
                    notes(step, steps.size() > 1),
                    step.quorum().isEmpty() ? "Does not apply" : step.quorum(),
                    step.deadlinesInFull()))
        .toList();
  }

  private static List<String> notes(StepSummary summary, boolean oneOfSeveral) {
    List<String> notes = new ArrayList<>();
    if (!summary.recommenders().isEmpty()) {
      notes.add("On a recommendation from " + Sentence.and(summary.recommenders()) + ".");
    }
    if (oneOfSeveral) {
      notes.add(summary.step().rule().text());
    }
    return notes;
  }
}
