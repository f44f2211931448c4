package org.candour.config.check;

import java.util.List;
import java.util.stream.Stream;
import org.candour.config.check.SemanticChecks.Violation;
import org.candour.config.defect.FrameworkError.Kind;
import org.candour.framework.Constitution;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;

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
                            new Violation(
                                List.of(StepTraversal.path(review, step) + ".business"),
                                Kind.DANGLING,
                                List.of("kind of business of " + decision.owner().name(), kind)))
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
