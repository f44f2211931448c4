package org.candour.config.lint;

import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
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
final class EndorsementSilenceCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            step instanceof Step.Endorsement endorsement
                ? Stream.concat(silence(review, endorsement), returns(review, endorsement))
                : Stream.empty());
  }

  private static Stream<Violation> silence(ReviewType review, Step.Endorsement endorsement) {
    if (endorsement.silence() != NoResponseRule.AGREES
        && endorsement.silence() != NoResponseRule.REFUSES) {
      return Stream.empty();
    }
    boolean agrees = endorsement.silence() == NoResponseRule.AGREES;
    String message = "silence means: " + (agrees ? "agrees" : "refuses");
    if (endorsement.deemedOutcome().isEmpty()) {
      String none =
          agrees
              ? "no outcome that lets the review continue"
              : "no outcome that sends the decision back";
      return Stream.of(found(review, endorsement, "silence means", message, none));
    }
    if (endorsement.deemedOutcome().flatMap(EndorsementOutcome::instead).isPresent()) {
      return Stream.of(found(review, endorsement, "silence means", message, "decides instead"));
    }
    return StepTraversal.deadlines(endorsement).findAny().isPresent()
        ? Stream.empty()
        : Stream.of(found(review, endorsement, "silence means", message, "no deadline"));
  }

  private static Stream<Violation> returns(ReviewType review, Step.Endorsement endorsement) {
    if (endorsement.returns().isEmpty()) {
      return Stream.empty();
    }
    long back = endorsement.outcomes().stream().filter(o -> o.effect() == Effect.RETURNS).count();
    if (back > 0 && back < endorsement.outcomes().size()) {
      return Stream.empty();
    }
    String none =
        back == 0
            ? "no outcome that sends the decision back"
            : "no outcome that lets the review continue";
    return Stream.of(found(review, endorsement, "returns", "returns", none));
  }

  private static Violation found(
      ReviewType review, Step step, String key, String message, String otherwise) {
    String path = StepTraversal.path(review, step);
    return Violation.atKey(path, key, Kind.NOT_TOGETHER, message, otherwise);
  }
}
