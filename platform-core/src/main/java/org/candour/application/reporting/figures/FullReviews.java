package org.candour.application.reporting.figures;

import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.progress.ClockSpan;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.summary.ReviewConcepts;
import org.candour.engine.summary.ReviewSummary;

/**
 * Selects the reviews that follow a decision to review, by the vocabulary that all partnerships
 * share. A policy either continues the review that made the decision, or opens one of another type.
 */
public final class FullReviews {
  private final Framework framework;
  private final boolean opensAnotherType;

  public FullReviews(Framework framework) {
    this.framework = framework;
    this.opensAnotherType = framework.caseTypes().stream().anyMatch(FullReviews::needsNoDecision);
  }

  Framework framework() {
    return framework;
  }

  public boolean isStatutoryOrDiscretionary(ReviewSummary review) {
    return isFull(review, ReviewConcepts.FULL_OUTCOMES);
  }

  /** Whether it is a full review that a statute requires or allows. */
  public boolean isUnderStatute(ReviewSummary review) {
    return isStatutoryOrDiscretionary(review) && !isNonStatutory(review);
  }

  /**
   * Returns what a review is called where it is counted. It counts from the day of its decision, so
   * it takes its outcome's name without waiting for an approval.
   */
  public String name(ReviewSummary review) {
    Optional<ReviewType> type = framework.pathway(review.type());
    boolean misleads =
        review.decision().filter(FullReviews::holdsReview).isPresent()
            && isNonStatutory(review)
            && type.filter(ReviewName::isStatutory).isPresent();
    return review
        .decision()
        .flatMap(made -> made.called().or(() -> type.flatMap(known -> givenBy(made, known))))
        .orElse(misleads ? "Non-statutory review" : review.typeName());
  }

  private static Optional<String> givenBy(ReviewSummary.Decision made, ReviewType type) {
    return PastReviewSummariser.outcomes(type).stream()
        .filter(option -> option.id().equals(made.option()))
        .flatMap(option -> ReviewName.givenBy(option, type).stream())
        .findFirst();
  }

  static boolean holdsReview(ReviewSummary.Decision made) {
    return !Collections.disjoint(made.concepts(), ReviewConcepts.FULL_OUTCOMES);
  }

  /** Whether a full review is held under no statute, by its outcome or else by its type. */
  static boolean isNonStatutory(ReviewSummary review) {
    Set<String> decided = review.decision().map(ReviewSummary.Decision::concepts).orElse(Set.of());
    return decided.isEmpty()
        ? ReviewConcepts.NON_STATUTORY_TYPES.contains(review.concept())
        : Collections.disjoint(decided, ReviewConcepts.STATUTORY_OUTCOMES);
  }

  private boolean isFull(ReviewSummary review, Set<String> outcomes) {
    if (!review.countsAsReview() || isCarriedOutElsewhere(review)) {
      return false;
    }
    Set<String> decided = review.decision().map(ReviewSummary.Decision::concepts).orElse(Set.of());
    if (!decided.isEmpty()) {
      return !Collections.disjoint(decided, outcomes);
    }
    if (!review.imported()
        && review.decision().isEmpty()
        && review.published().isPresent()
        && canDecideOn(review, outcomes)) {
      // Its decision was reopened, which does not undo the publication.
      return true;
    }
    if (review.route().followsOn()) {
      return review.route().followsDecisionToReview()
          || review.published().isPresent()
          || isOfFollowOnType(review)
          || !(review.concept().equals(ReviewConcepts.EXERCISE_TYPE)
              || canDecideOn(review, ReviewConcepts.FULL_OUTCOMES));
    }
    return isOfFollowOnType(review)
        && (reported(review).isPresent()
            || framework.pathway(review.type()).filter(FullReviews::needsNoDecision).isPresent());
  }

  /**
   * A follow-on review may be another case or another imported row, with no link to this one. A
   * review with a report of its own was carried out, whatever it led to.
   */
  private boolean isCarriedOutElsewhere(ReviewSummary review) {
    return reported(review).isEmpty()
        && (review.route().handedOver().isPresent()
            || (!isOfFollowOnType(review) && !review.isRunning() && opensAnotherType));
  }

  private boolean canDecideOn(ReviewSummary review, Set<String> outcomes) {
    return framework.pathway(review.type()).stream()
        .flatMap(type -> PastReviewSummariser.outcomes(type).stream())
        .anyMatch(option -> !Collections.disjoint(option.concepts(), outcomes));
  }

  private static boolean needsNoDecision(ReviewType type) {
    return ReviewConcepts.FOLLOW_ON_TYPES.contains(type.concept())
        && PastReviewSummariser.outcomes(type).stream()
            .allMatch(
                option -> Collections.disjoint(option.concepts(), ReviewConcepts.FULL_OUTCOMES));
  }

  private static boolean isOfFollowOnType(ReviewSummary review) {
    return ReviewConcepts.FOLLOW_ON_TYPES.contains(review.concept());
  }

  /** Whether it is carried out within another review of its case. */
  static boolean joinsAnother(ReviewSummary review) {
    return review
        .decision()
        .filter(made -> made.concepts().contains(ReviewConcepts.JOINT))
        .isPresent();
  }

  /** Returns the day of the decision to review. */
  public static LocalDate begun(ReviewSummary review) {
    return review
        .decision()
        .filter(made -> !made.concepts().isEmpty())
        .flatMap(ReviewSummary.Decision::since)
        .orElse(review.received());
  }

  /**
   * A review concludes when its report is signed off, although its actions keep it open. Its end
   * stands in for that only where no report could have been recorded.
   */
  public static Optional<LocalDate> concluded(ReviewSummary review) {
    boolean endSuffices =
        (review.imported() || !review.route().needsReport())
            && !review.ended().equals(review.route().passedOn());
    return reported(review)
        .or(() -> review.ended().filter(day -> endSuffices && day.isAfter(begun(review))));
  }

  /**
   * Returns the date that an unfinished full review is working to, by the clock that Overview
   * shows. One that ran out before the review began belongs to the referral.
   */
  public static Optional<LocalDate> due(ReviewSummary review, PartnershipData data) {
    Stream<LocalDate> dates =
        review.imported()
            ? new PastReviewSummariser(data)
                .deadlines(review).stream().map(task -> task.timing().first()).sorted()
            : review.route().clocks().stream()
                .filter(clock -> clock.stopped().isEmpty())
                .map(ClockSpan::due);
    return dates.filter(day -> review.isRunning() && day.isAfter(begun(review))).findFirst();
  }

  /** Whether an open full review's report is signed off, but has yet to be published. */
  public boolean awaitsPublication(ReviewSummary review) {
    return review.isRunning()
        && review.signedOff().isPresent()
        && review.published().isEmpty()
        && isStatutoryOrDiscretionary(review);
  }

  /** Whether a full review has neither concluded nor ended unfinished. */
  static boolean isUnderWay(ReviewSummary review) {
    return review.isRunning() && reported(review).isEmpty();
  }

  private static Optional<LocalDate> reported(ReviewSummary review) {
    return Stream.concat(review.signedOff().stream(), review.published().stream())
        .min(Comparator.naturalOrder());
  }
}
