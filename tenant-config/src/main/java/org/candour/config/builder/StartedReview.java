package org.candour.config.builder;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.StatutoryReview;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.progress.DecidedOpening;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;

/**
 * The review that an outcome starts, which decides how that outcome is counted.
 *
 * @param decidedAs the outcome with which it starts; empty if it makes its own decision
 */
record StartedReview(ReviewType type, String decidedAs) {

  /** Whether it is statutory, by the outcome that it starts with or else by its category. */
  boolean isStatutory() {
    return outcome().map(DecisionOption::isStatutory).orElse(ReviewName.isStatutory(type));
  }

  /** Returns which statutory review it is, or else which one the deciding type can lead to. */
  Optional<StatutoryReview> kind(ReviewType deciding) {
    return outcome()
        .flatMap(DecisionOption::statutoryReview)
        .or(
            () ->
                Stream.of(StatutoryReview.values())
                    .filter(kind -> kind.concept().equals(Optional.of(type.concept())))
                    .findFirst())
        .or(() -> kindDecidedIn(type))
        .or(() -> kindDecidedIn(deciding));
  }

  private Optional<DecisionOption> outcome() {
    return DecidedOpening.decision(type, decidedAs)
        .flatMap(decision -> decision.option(decidedAs))
        .filter(option -> !option.concepts().isEmpty());
  }

  private static Optional<StatutoryReview> kindDecidedIn(ReviewType review) {
    return ReviewOutcome.mainDecisions(review).stream()
        .flatMap(decision -> decision.options().stream())
        .flatMap(option -> option.statutoryReview().stream())
        .findFirst();
  }
}
