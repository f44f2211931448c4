package org.candour.application.reporting.comparison;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;

/**
 * The categories under which a type of review is compared: its own concept, and any statutory
 * review that it decides on. One partnership decides on an adult review within that review, and
 * another in an earlier one.
 */
public final class ReviewCategories {

  /** What the name of a statutory outcome contains, for each category that it can add. */
  private static final Map<String, String> KEYWORDS =
      Map.of("adult review", "adult", "domestic abuse death review", "domestic");

  private ReviewCategories() {}

  public static Set<String> of(ReviewType type) {
    Set<String> categories = new HashSet<>(Set.of(type.concept()));
    for (DecisionOption outcome : PastReviewSummariser.outcomes(type)) {
      if (outcome.concepts().contains("statutory-review")) {
        String name = outcome.label().toLowerCase(Locale.UK);
        KEYWORDS.keySet().stream()
            .filter(category -> name.contains(KEYWORDS.get(category)))
            .forEach(categories::add);
      }
    }
    return categories;
  }

  static List<ReviewType> typesIn(Framework framework, String category) {
    return framework.caseTypes().stream().filter(type -> of(type).contains(category)).toList();
  }
}
