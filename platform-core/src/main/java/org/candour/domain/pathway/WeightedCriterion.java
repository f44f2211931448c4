package org.candour.domain.pathway;

import org.candour.domain.criteria.Criterion;
import org.candour.domain.rule.Rule;

/** A criterion of a review type, with the weight that the framework gives it. */
public record WeightedCriterion(Rule rule, String name, Strength strength, Criterion criterion) {
  /** How a criterion bears on the decision. No criterion makes the decision by itself. */
  public enum Strength {
    MUST_MEET,
    MUST_WEIGH,
    HAVE_REGARD,
    /** An illustration only: a case that matches no example may still qualify. */
    EXAMPLE,
    EXCLUDES,
    MANDATORY
  }
}
