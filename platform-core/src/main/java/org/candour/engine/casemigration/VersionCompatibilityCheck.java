package org.candour.engine.casemigration;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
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
            outcome -> CaseMigration.isTaken(status) && outcomesOf(status.step()).contains(outcome))
        .filter(
            outcome ->
                type.step(status.step().id())
                    .map(s -> !outcomesOf(s).contains(outcome))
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

  /** Returns a step's possible outcomes; none for a step that is simply done or not. */
  private static Set<String> outcomesOf(Step step) {
    Stream<String> ids;
    if (step instanceof Step.Decision decision) {
      ids = decision.options().stream().map(DecisionOption::id);
    } else if (step instanceof Step.Endorsement endorsement) {
      ids = endorsement.outcomes().stream().map(EndorsementOutcome::id);
    } else {
      ids = ((Step.Obligation) step).answers().stream().map(Option::id);
    }
    return ids.collect(Collectors.toSet());
  }
}
