package org.candour.application.reporting.comparison;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.domain.criteria.StatutoryReview;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;

/**
 * The categories under which a type of review is compared: its own concept, and any statutory
 * review that it decides on. One partnership decides on an adult review within that review, and
 * another in an earlier one.
 */
public final class ReviewCategories {

  /** The categories that a review of any type joins by its outcome. */
  private static final Map<String, String> BY_OUTCOME =
      Map.of("learning-review", "learning review", "statutory-review", "statutory review");

  private ReviewCategories() {}

  /** Whether a review is in this category because of its outcome. */
  public static boolean isByOutcome(String category) {
    return BY_OUTCOME.containsValue(category);
  }

  static Stream<String> ofOutcome(Set<String> concepts) {
    return concepts.stream().flatMap(concept -> Stream.ofNullable(BY_OUTCOME.get(concept)));
  }

  /** Returns every category that a review of this type can come to be in. */
  static Stream<String> possibleFor(ReviewType type) {
    return Stream.concat(
        of(type).stream(),
        PastReviewSummariser.outcomes(type).stream()
            .flatMap(outcome -> ofOutcome(outcome.concepts())));
  }

  public static Set<String> of(ReviewType type) {
    Set<String> categories = new HashSet<>(Set.of(type.concept()));
    for (DecisionOption outcome : PastReviewSummariser.outcomes(type)) {
      outcome.statutoryReview().flatMap(StatutoryReview::concept).ifPresent(categories::add);
    }
    return categories;
  }

  static List<ReviewType> typesIn(Framework framework, String category) {
    return framework.caseTypes().stream().filter(type -> of(type).contains(category)).toList();
  }
}
