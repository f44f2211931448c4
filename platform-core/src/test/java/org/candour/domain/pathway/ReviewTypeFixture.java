package org.candour.domain.pathway;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.pathway.ReviewType.Referral;
import org.candour.domain.rule.Rule;

/** Creates {@link ReviewType} values for tests, with defaults for the other components. */
public final class ReviewTypeFixture {
  private ReviewTypeFixture() {}

  /** Creates a review type with no prohibitions, blind steps or end date. */
  public static ReviewType of(
      String id,
      String name,
      String concept,
      Rule rule,
      Optional<Criterion> onlyWhen,
      List<WeightedCriterion> tests,
      Referral referral,
      List<Step> steps) {
    return new ReviewType(
        id,
        name,
        concept,
        rule,
        onlyWhen,
        tests,
        referral,
        steps,
        List.of(),
        Optional.empty(),
        Map.of(),
        Optional.empty(),
        Map.of(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }
}
