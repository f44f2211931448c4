package org.candour.application.reporting.comparison;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

  private ReviewCategories() {}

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
