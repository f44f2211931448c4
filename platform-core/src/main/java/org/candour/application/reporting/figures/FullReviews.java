package org.candour.application.reporting.figures;

import java.time.LocalDate;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.framework.Framework;
import org.candour.engine.summary.ReviewSummary;

/**
 * Selects the reviews that follow a decision to review, by the vocabulary that all partnerships
 * share. A policy either continues the review that made the decision, or opens one of another type.
 */
public record FullReviews(Framework framework) {

  private static final String STATUTORY = "statutory-review";
  private static final String OPTIONAL_STATUTORY = "discretionary-statutory-review";
  private static final String DISCRETIONARY = "learning-review";
  private static final Set<String> FOLLOW_ON_TYPES = Set.of("learning review", "statutory review");

  public boolean isStatutory(ReviewSummary review) {
    return isFull(review, Set.of(STATUTORY, OPTIONAL_STATUTORY));
  }

  public boolean isStatutoryOrDiscretionary(ReviewSummary review) {
    return isFull(review, Set.of(STATUTORY, DISCRETIONARY));
  }

  private boolean isFull(ReviewSummary review, Set<String> outcomes) {
    if (FOLLOW_ON_TYPES.contains(review.concept())) {
      return review
          .decision()
          .filter(
              made -> !made.concepts().isEmpty() && Collections.disjoint(made.concepts(), outcomes))
          .isEmpty();
    }
    return review
            .decision()
            .filter(made -> !Collections.disjoint(made.concepts(), outcomes))
            .isPresent()
        && (review.published().isPresent()
            || (review.imported() && review.signedOff().isPresent())
            || framework.caseTypes().stream()
                .noneMatch(type -> FOLLOW_ON_TYPES.contains(type.concept())));
  }

  /** Returns the day of the decision to review. */
  public static LocalDate begun(ReviewSummary review) {
    return FOLLOW_ON_TYPES.contains(review.concept())
        ? review.received()
        : review.decided().orElse(review.received());
  }

  /** A review concludes when its report is signed off, although its actions keep it open. */
  public static Optional<LocalDate> concluded(ReviewSummary review) {
    return review.signedOff().or(review::published).or(review::ended);
  }
}
