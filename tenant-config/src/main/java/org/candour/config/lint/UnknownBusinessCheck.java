package org.candour.config.lint;

import java.util.stream.Stream;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;

/** Reports a decision that names a kind of business which its owner does not define. */
final class UnknownBusinessCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    return StepTraversal.each(
        framework,
        (review, step) ->
            step instanceof Step.Decision decision
                ? decision.business().stream()
                    .filter(kind -> !has(framework, decision.owner(), kind))
                    .map(
                        kind ->
                            Violation.dangling(
                                StepTraversal.path(review, step) + ".business",
                                "type of business of " + decision.owner().name(),
                                kind))
                : Stream.empty());
  }

  private static boolean has(Framework framework, Owner owner, String kind) {
    if (!(owner instanceof Owner.OfBody ofBody)) {
      return false;
    }
    Constitution body = framework.bodies().get(ofBody.body());
    return body != null && body.business().containsKey(kind);
  }
}
