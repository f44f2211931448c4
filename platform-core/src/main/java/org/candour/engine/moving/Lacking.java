package org.candour.engine.moving;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.form.Option;
import org.candour.framework.Framework;
import org.candour.pathway.Choice;
import org.candour.pathway.EndorsementOutcome;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.rule.Reason;

/**
 * Finds what a review relies on that the target version lacks: its type, or the outcome of one of
 * its steps. The review could not continue under that version.
 */
record Lacking(Framework to, ReviewStanding review) {

  List<Reason> all() {
    Optional<ReviewType> type = Optional.ofNullable(to.reviews().get(review.type().id()));
    return type.isEmpty()
        ? List.of(
            Reason.integrity(
                    "version",
                    "Version " + to.version() + " has no “" + review.type().name() + "” any more.")
                .toMend("Let the case end by the version that it goes by."))
        : review.steps().stream().flatMap(step -> outcome(type.get(), step).stream()).toList();
  }

  private Optional<Reason> outcome(ReviewType type, StepStanding standing) {
    return standing
        .outcome()
        .filter(its -> Moving.isTaken(standing) && comesTo(standing.step()).contains(its))
        .filter(
            its ->
                type.step(standing.step().id()).map(s -> !comesTo(s).contains(its)).orElse(false))
        .map(its -> lost(standing));
  }

  private Reason lost(StepStanding standing) {
    return Reason.integrity(
            "version",
            "“"
                + standing.step().name()
                + "” came to “"
                + standing.outcomeLabel().orElse("")
                + "”, which version "
                + to.version()
                + " does not have any more.")
        .toMend("Let the case end by the version that it goes by, or keep that in the policy.");
  }

  /** Returns a step's possible outcomes; none for a step that is simply done or not. */
  private static Set<String> comesTo(Step step) {
    Stream<String> ids;
    if (step instanceof Step.Decision its) {
      ids = its.options().stream().map(Choice::id);
    } else if (step instanceof Step.Endorsement its) {
      ids = its.outcomes().stream().map(EndorsementOutcome::id);
    } else {
      ids = ((Step.Obligation) step).answers().stream().map(Option::id);
    }
    return ids.collect(Collectors.toSet());
  }
}
