package org.candour.config.lint;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * Reports an endorsement outcome whose {@code rules out} names an option that the decision does not
 * have, or that lets the decision pass instead of returning it.
 */
final class RulesOutCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            step instanceof Step.Endorsement endorsement
                ? endorsement.outcomes().stream()
                    .flatMap(outcome -> of(review, endorsement, outcome))
                : Stream.empty());
  }

  private static Stream<Violation> of(
      ReviewType review, Step.Endorsement step, EndorsementOutcome outcome) {
    String path = StepTraversal.path(review, step);
    List<String> at = List.of(path + ".outcomes." + outcome.id() + ".rules out", path);
    if (!outcome.rulesOut().isEmpty() && outcome.effect() == EndorsementOutcome.Effect.PASSES) {
      return Stream.of(new Violation(at, Kind.NOT_TOGETHER, List.of("rules out", "then: goes on")));
    }
    return review.step(step.of()).stream()
        .flatMap(
            decision ->
                outcome.rulesOut().stream()
                    .filter(option -> StepTraversal.outcomes(decision).noneMatch(option::equals))
                    .sorted()
                    .map(
                        option ->
                            new Violation(
                                at, Kind.NO_ANSWER_TO_IT, List.of(option, decision.name()))));
  }
}
