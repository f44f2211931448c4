package org.candour.engine.progress;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;

/**
 * The decision on what follows a referral.
 *
 * @param option the id of the option chosen
 * @param label the name of that option
 * @param awaiting the endorsements of the decision that can be given now
 */
public record ReviewOutcome(
    StepStatus decision, String option, String label, EventTime decided, List<Step> awaiting) {
  public ReviewOutcome {
    awaiting = List.copyOf(awaiting);
  }

  /** Returns the day on which this option was chosen, by the decider or by an endorser. */
  public LocalDate chosenOn() {
    return decision.inForce().met().orElse(decided).day();
  }

  /**
   * Returns the latest main decision made. If a screening decision has ruled all of them out, that
   * is the outcome.
   */
  public static Optional<ReviewOutcome> of(ReviewStatus review) {
    List<StepStatus> main = review.statusesOf(PathwayOutline.of(review.type()).mainDecisions());
    boolean ruledOut =
        !main.isEmpty() && main.stream().allMatch(step -> step.state() == State.NOT_ASKED);
    return (ruledOut ? review.steps() : main)
        .stream()
            .filter(step -> step.step() instanceof Step.Decision && step.state() == State.MET)
            .reduce((earlier, later) -> later)
            .flatMap(decision -> of(review, decision));
  }

  private static Optional<ReviewOutcome> of(ReviewStatus review, StepStatus decision) {
    if (decision.outcome().isEmpty()
        || decision.outcomeLabel().isEmpty()
        || decision.met().isEmpty()) {
      return Optional.empty();
    }
    List<Step> awaiting =
        review.steps().stream()
            .filter(step -> step.state() == State.OPEN)
            .map(StepStatus::step)
            .filter(
                step -> step instanceof Step.Endorsement e && e.of().equals(decision.step().id()))
            .toList();
    return Optional.of(
        new ReviewOutcome(
            decision,
            decision.outcome().get(),
            decision.outcomeLabel().get(),
            decision.met().get(),
            awaiting));
  }

  /**
   * Returns the decisions on what follows a referral: those whose options all say what they count
   * as, or else the one that measures the review, or else the first decision that every case needs.
   * A recommendation is not one.
   */
  public static List<Step.Decision> mainDecisions(ReviewType type) {
    List<Step.Decision> decisions =
        type.steps().stream()
            .filter(Step.Decision.class::isInstance)
            .map(Step.Decision.class::cast)
            .filter(decision -> !decision.recommends())
            .toList();
    List<Step.Decision> classified =
        decisions.stream().filter(ReviewOutcome::isClassified).toList();
    if (!classified.isEmpty()) {
      return classified;
    }
    return Stream.concat(
            decisions.stream().filter(decision -> type.measuredBy().contains(decision.id())),
            decisions.stream().filter(ReviewOutcome::isNeededInEveryCase))
        .limit(1)
        .toList();
  }

  /** A decision for each item of a list is not needed while that list is empty. */
  private static boolean isNeededInEveryCase(Step.Decision decision) {
    return decision.guard().onlyWhen().isEmpty() && decision.items().forEach().isEmpty();
  }

  /**
   * Going back needs no category, but sending a draft back does not make a sign-off the outcome.
   */
  private static boolean isClassified(Step.Decision decision) {
    return decision.options().stream()
        .allMatch(o -> !o.concepts().isEmpty() || (o.goesBack() && !decision.signsOffDocument()));
  }
}
