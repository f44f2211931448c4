package org.candour.engine.casemigration;

import java.util.List;
import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * Finds what a review relies on that the target version lacks: its type, or the outcome of one of
 * its steps. The review could not continue under that version.
 */
record VersionCompatibilityCheck(Framework to, ReviewStatus review) {

  List<Reason> all() {
    Optional<ReviewType> type = Optional.ofNullable(to.reviews().get(review.type().id()));
    return type.isEmpty()
        ? List.of(
            Reason.integrity(
                    "version",
                    "Version "
                        + to.version()
                        + " no longer includes “"
                        + review.type().name()
                        + "”.")
                .withRemedy("Keep the case on its current version until it ends."))
        : review.steps().stream().flatMap(step -> outcome(type.get(), step).stream()).toList();
  }

  private Optional<Reason> outcome(ReviewType type, StepStatus status) {
    return status
        .outcome()
        .filter(
            outcome ->
                CaseMigration.isTaken(status)
                    && StepGraph.outcomeIds(status.step()).contains(outcome))
        .filter(
            outcome ->
                type.step(status.step().id())
                    .map(s -> !StepGraph.outcomeIds(s).contains(outcome))
                    .orElse(false))
        .map(outcome -> missingOutcome(status));
  }

  private Reason missingOutcome(StepStatus status) {
    return Reason.integrity(
            "version",
            "“"
                + status.step().name()
                + "” had the outcome “"
                + status.outcomeLabel().orElse("")
                + "”, which version "
                + to.version()
                + " no longer includes.")
        .withRemedy(
            "Keep the case on its current version until it ends, or put that outcome back"
                + " in the policy.");
  }
}
