package org.candour.engine.progress;

import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.StatutoryReview;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * The one name of a review: that of its type, until a decision that is in effect gives it another.
 *
 * <p>The name discloses the outcome, so take it from a status that was filtered for the reader.
 */
public final class ReviewName {
  private static final String STATUTORY = "statutory review";

  private ReviewName() {}

  /** Returns what the review is called. */
  public static String of(ReviewStatus review) {
    return called(review).orElse(review.type().name());
  }

  /** Returns the name that its outcome has given it, if any. */
  public static Optional<String> called(ReviewStatus review) {
    return review
        .disclosedName()
        .or(
            () ->
                ReviewOutcome.of(review)
                    .filter(outcome -> isInEffect(outcome.decision().step(), review))
                    .flatMap(ReviewName::option)
                    .flatMap(option -> givenBy(option, review.type())));
  }

  /** Returns the name for someone who is known only to have work in one step. */
  public static String forWorkIn(ReviewStatus review, String step) {
    return followsOutcome(review, step) ? of(review) : review.type().name();
  }

  /** Whether a step comes after the decision that is the review's outcome. */
  public static boolean followsOutcome(ReviewStatus review, String step) {
    return ReviewOutcome.of(review)
        .filter(outcome -> review.type().precedes(outcome.decision().step().id(), step))
        .isPresent();
  }

  /** Returns every name that an outcome can give a review of this type. */
  public static Stream<String> possibleFor(ReviewType type) {
    return type.steps().stream()
        .filter(Step.Decision.class::isInstance)
        .flatMap(step -> ((Step.Decision) step).options().stream())
        .flatMap(option -> givenBy(option, type).stream());
  }

  private static Optional<DecisionOption> option(ReviewOutcome outcome) {
    return ((Step.Decision) outcome.decision().step()).option(outcome.option());
  }

  /**
   * Returns the name that an outcome gives, if any. Earlier policies renamed a review with phases,
   * and their outcomes' labels are names.
   */
  public static Optional<String> givenBy(DecisionOption option, ReviewType type) {
    boolean labelIsName =
        option.holdsReview()
            && !type.isMatter()
            && !isStatutory(type)
            && type.steps().stream().anyMatch(step -> step.labels().phase().isPresent());
    return option.called().or(() -> Optional.of(option.label()).filter(label -> labelIsName));
  }

  /** Whether the type's own name is that of a statutory review. */
  public static boolean isStatutory(ReviewType type) {
    return type.concept().equals(STATUTORY)
        || Stream.of(StatutoryReview.values())
            .flatMap(kind -> kind.concept().stream())
            .anyMatch(type.concept()::equals);
  }

  /** The partnership does not wait for an outside body's response before it begins a review. */
  private static boolean isInEffect(Step decision, ReviewStatus review) {
    return review.type().steps().stream()
        .filter(step -> step instanceof Step.Endorsement check && check.of().equals(decision.id()))
        .filter(endorsement -> !(endorsement.owner() instanceof Owner.Outside))
        .allMatch(endorsement -> isPassed(endorsement, review));
  }

  /** Whether an endorsement is done, or the work after it has gone ahead without it. */
  private static boolean isPassed(Step endorsement, ReviewStatus review) {
    return review.step(endorsement.id()).filter(StepStatus::isDone).isPresent()
        || review.steps().stream()
            .filter(later -> later.step() instanceof Step.Obligation)
            .filter(later -> later.state() == StepStatus.State.MET)
            .anyMatch(later -> review.type().precedes(endorsement.id(), later.step().id()));
  }
}
