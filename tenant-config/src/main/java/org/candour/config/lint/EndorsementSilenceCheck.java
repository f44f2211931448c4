package org.candour.config.lint;

import java.util.Optional;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.EndorsementOutcome.Effect;
import org.candour.domain.pathway.NoResponseRule;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Checks {@code silence means} and {@code returns} on an endorsement.
 *
 * <p>Silence needs a deadline and a matching outcome, which must not substitute another decision. A
 * limit on returns needs both an outcome that returns the decision and one that does not.
 */
final class EndorsementSilenceCheck implements SemanticChecks.StepCheck {
  private static final String NONE_PASSES = "no outcome that lets the review continue";
  private static final String NONE_RETURNS = "no outcome that sends the decision back";

  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    if (!(step instanceof Step.Endorsement endorsement)) {
      return;
    }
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
