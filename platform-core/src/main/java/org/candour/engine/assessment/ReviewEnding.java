package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.EventTime;

/**
 * Records that a review has ended.
 *
 * @param by the step that ended it; empty if it was set aside
 * @param outcome the label of that step's outcome, or why it was set aside
 * @param rule the rule under which it ends the review
 */
public record ReviewEnding(Optional<Step> by, String outcome, Rule rule, EventTime when) {

  /** Returns the ending by the last completed step, or empty if any step is outstanding. */
  public static Optional<ReviewEnding> byLastStep(List<StepStatus> steps) {
    return steps.stream().map(ReviewEnding::beforeWithdrawal).allMatch(StepStatus::isDone)
        ? steps.stream()
            .map(ReviewEnding::beforeWithdrawal)
            .flatMap(step -> metBy(step).stream())
            .reduce(ReviewEnding::later)
        : Optional.empty();
  }

  /** Taking a report down changes neither past figures nor how long the record is kept. */
  private static StepStatus beforeWithdrawal(StepStatus step) {
    return step.schedule().withdrawn().isPresent() ? step.firstOccurrence() : step;
  }

  private static Optional<ReviewEnding> metBy(StepStatus step) {
    return step.met()
        .filter(when -> step.state() == StepStatus.State.MET)
        .map(
            when ->
                new ReviewEnding(
                    Optional.of(step.step()),
                    step.outcomeLabel().orElse(""),
                    step.step().rule(),
                    when));
  }

  private static ReviewEnding later(ReviewEnding reviewEnding, ReviewEnding next) {
    return reviewEnding.when().start().isAfter(next.when().start()) ? reviewEnding : next;
  }

  /**
   * Returns whether a step is still allowed, such as the endorsement of the step that ended the
   * review.
   */
  public boolean stillAllows(Step step) {
    return by.map(Step::id)
        .filter(
            last ->
                step.guard().evenWhenClosed()
                    || step.id().equals(last)
                    || (step instanceof Step.Endorsement endorsement
                        && endorsement.of().equals(last)))
        .isPresent();
  }

  /** Says when and how it ended, to follow "the review". */
  public String displayText() {
    return "ended on "
        + when.displayText()
        + by.map(step -> " with the outcome “" + outcome + "” (" + step.name() + ")")
            .orElse(". " + outcome)
        + ".";
  }

  /** Builds the refusal for something that is no longer possible. */
  public Reason reason(String subject) {
    String message = "“" + subject + "” is no longer needed: the review " + displayText();
    return (by.isPresent() ? Reason.of(rule, "step", message) : Reason.integrity("step", message))
        .withRemedy("If the review should not have ended, correct the entry that ended it.");
  }
}
