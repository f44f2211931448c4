package org.candour.config.lint;

import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Step;

/** Reports an endorsement of a step that is not a decision, and so has nothing to endorse. */
final class EndorsementTargetCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            Stream.of(step)
                .filter(Step.Endorsement.class::isInstance)
                .map(Step.Endorsement.class::cast)
                .flatMap(endorsement -> review.step(endorsement.of()).stream())
                .filter(of -> !(of instanceof Step.Decision))
                .map(
                    of ->
                        Violation.atKey(
                            StepTraversal.path(review, step),
                            "on",
                            Kind.UNREACHABLE,
                            step.name(),
                            "“" + of.name() + "” is not a decision")));
  }
}
