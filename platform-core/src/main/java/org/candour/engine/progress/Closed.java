package org.candour.engine.progress;

import java.util.List;
import java.util.Optional;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.rule.Rule;
import org.candour.time.When;

/**
 * Records that a review has ended.
 *
 * @param by the step that ended it
 * @param outcome the label of that step's outcome
 * @param rule the rule under which it ends the review
 */
public record Closed(Step by, String outcome, Rule rule, When when) {

  /** Returns the ending by the last completed step, or empty if any step is outstanding. */
  public static Optional<Closed> withTheLastOf(List<StepStanding> steps) {
    return steps.stream().allMatch(StepStanding::isDone)
        ? steps.stream().flatMap(step -> metBy(step).stream()).reduce(Closed::later)
        : Optional.empty();
  }

  private static Optional<Closed> metBy(StepStanding its) {
    return its.met()
        .filter(when -> its.state() == StepStanding.State.MET)
        .map(
            when -> new Closed(its.step(), its.outcomeLabel().orElse(""), its.step().rule(), when));
  }

  private static Closed later(Closed one, Closed next) {
    return one.when().start().isAfter(next.when().start()) ? one : next;
  }

  /**
   * Returns whether a step is still allowed, such as the endorsement of the step that ended the
   * review.
   */
  boolean spares(Step step) {
    return step.guard().evenWhenClosed()
        || step.id().equals(by.id())
        || (step instanceof Step.Endorsement its && its.of().equals(by.id()));
  }

  /** Builds the refusal for something that is no longer possible. */
  public Reason reason(String what) {
    return Reason.of(
            rule,
            "step",
            "“"
                + what
                + "” is no longer done: the review ended on "
                + when.words()
                + " with “"
                + outcome
                + "” ("
                + by.name()
                + ").")
        .toMend("If the review was not to end, correct what ended it.");
  }
}
