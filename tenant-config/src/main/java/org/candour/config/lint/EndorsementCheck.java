package org.candour.config.lint;

import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.EndorsementOutcome.Effect;
import org.candour.domain.pathway.NoResponseRule;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;

/** Checks what an endorsement endorses, its outcomes and what silence means. */
final class EndorsementCheck implements SemanticChecks.StepCheck {
  private static final String NONE_PASSES = "no outcome that lets the review continue";
  private static final String NONE_RETURNS = "no outcome that sends the decision back";

  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    if (step instanceof Step.Endorsement endorsement) {
      checkTarget(review, endorsement, found);
      checkRulesOut(review, endorsement, found);
      checkSilence(endorsement, found);
      checkAmendment(review, endorsement, found);
    }
  }

  /** Reports a request for a new version where no document is sent to an outside body. */
  private static void checkAmendment(
      ReviewType review, Step.Endorsement endorsement, Violations found) {
    for (EndorsementOutcome outcome : endorsement.outcomes()) {
      if (outcome.needsNewVersion()
          && OutsideApproval.repliedAt(review, endorsement.id()).isEmpty()) {
        found.at(
            "outcomes." + outcome.id() + ".needs a new version",
            Kind.NOT_TOGETHER,
            "needs a new version",
            "no notice that sends a signed-off document to the outside body that replies");
      }
    }
  }

  /** Reports an endorsement of a step that is not a decision, and so has nothing to endorse. */
  private static void checkTarget(
      ReviewType review, Step.Endorsement endorsement, Violations found) {
    review
        .step(endorsement.of())
        .filter(of -> !(of instanceof Step.Decision))
        .map(of -> "“" + of.name() + "” is not a decision")
        .ifPresent(why -> found.at("on", Kind.UNREACHABLE, endorsement.name(), why));
  }

  /**
   * Reports an endorsement outcome whose {@code rules out} names an option that the decision does
   * not have, or that lets the decision pass instead of returning it.
   */
  private static void checkRulesOut(
      ReviewType review, Step.Endorsement endorsement, Violations found) {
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

  /**
   * Checks {@code silence means} and {@code returns} on an endorsement.
   *
   * <p>Silence needs a deadline and a matching outcome, which must not substitute another decision.
   * A limit on returns needs both an outcome that returns the decision and one that does not.
   */
  private static void checkSilence(Step.Endorsement endorsement, Violations found) {
    boolean agrees = endorsement.silence() == NoResponseRule.AGREES;
    if (agrees || endorsement.silence() == NoResponseRule.REFUSES) {
      String setting = "silence means: " + (agrees ? "agrees" : "refuses");
      silenceConflict(endorsement, agrees)
          .ifPresent(with -> found.at("silence means", Kind.NOT_TOGETHER, setting, with));
    }
    long back = endorsement.outcomes().stream().filter(o -> o.effect() == Effect.RETURNS).count();
    if (endorsement.returns().isPresent() && (back == 0 || back == endorsement.outcomes().size())) {
      found.conflict("returns", back == 0 ? NONE_RETURNS : NONE_PASSES);
    }
  }

  private static Optional<String> silenceConflict(Step.Endorsement endorsement, boolean agrees) {
    if (endorsement.deemedOutcome().isEmpty()) {
      return Optional.of(agrees ? NONE_PASSES : NONE_RETURNS);
    }
    if (endorsement.deemedOutcome().flatMap(EndorsementOutcome::instead).isPresent()) {
      return Optional.of("decides instead");
    }
    return StepTraversal.deadlines(endorsement).findAny().isPresent()
        ? Optional.empty()
        : Optional.of("no deadline");
  }
}
