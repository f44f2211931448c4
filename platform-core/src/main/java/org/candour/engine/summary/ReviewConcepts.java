package org.candour.engine.summary;

import java.util.Set;
import org.candour.domain.pathway.DecisionOption;

/** The terms for full reviews in the vocabulary that all partnerships share. */
public final class ReviewConcepts {

  /** The outcomes that lead to a review under a statute. */
  public static final Set<String> STATUTORY_OUTCOMES =
      Set.of("statutory-review", "discretionary-statutory-review");

  /** The outcomes that lead to any full review. */
  public static final Set<String> FULL_OUTCOMES = DecisionOption.FULL_OUTCOMES;

  /** The types that can carry out a decision that was made in another review. */
  public static final Set<String> FOLLOW_ON_TYPES = Set.of("learning review", "statutory review");

  /** Marks a full review that is carried out within another review of the same case. */
  public static final String JOINT = "joint-review";

  /** The type that is held on every referral, to decide what follows. */
  public static final String ALWAYS_HELD = "rapid review";

  /** The outcome that leads to a learning exercise, which is not a full review. */
  static final String EXERCISE_OUTCOME = "learning-exercise";

  /** The type that carries out that outcome. */
  public static final String EXERCISE_TYPE = "learning exercise";

  /** The types that no statute requires. */
  public static final Set<String> NON_STATUTORY_TYPES = Set.of("learning review", EXERCISE_TYPE);

  private ReviewConcepts() {}
}
