package org.candour.engine.assessment;

import java.util.List;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Reason;

/**
 * The steps that a move to another version adds behind finished work. A report that has been
 * published needs no new sign-off, so a new step is not asked if everything that would wait for it
 * was done before the move. A national rule still applies.
 *
 * @param before the review just before the move
 * @param steps the review's steps under the new version
 */
record BypassedSteps(ReviewStatus before, List<StepStatus> steps) {

  /** Returns the steps, with those that were bypassed no longer asked. */
  List<StepStatus> apply() {
    return steps.stream()
        .map(
            status ->
                isBypassed(status)
                    ? StepStatus.withoutDetails(
                        status.step(), StepStatus.State.NOT_ASKED, List.of(reason(status.step())))
                    : status)
        .toList();
  }

  private boolean isBypassed(StepStatus status) {
    Step step = status.step();
    if (status.isDone() || step.rule().national() || !isNew(step)) {
      return false;
    }
    List<StepStatus> followers =
        steps.stream()
            .filter(other -> other.state() != StepStatus.State.NOT_ASKED)
            .filter(
                other ->
                    StepGraph.links(other.step()).stream()
                        .anyMatch(link -> link.step().equals(step.id())))
            .toList();
    return !followers.isEmpty()
        && followers.stream().allMatch(follower -> wasFinished(follower) || isBypassed(follower));
  }

  /** A step that an earlier move bypassed is still new to this review. */
  private boolean isNew(Step step) {
    return before
        .step(step.id())
        .map(
            was ->
                was.state() == StepStatus.State.NOT_ASKED
                    && was.waitsFor().contains(reason(was.step())))
        .orElse(true);
  }

  private boolean wasFinished(StepStatus status) {
    return status.state() == StepStatus.State.MET
        && before
            .step(status.step().id())
            .filter(
                was ->
                    was.state() == StepStatus.State.MET && was.sequence().equals(status.sequence()))
            .isPresent();
  }

  static Reason reason(Step step) {
    return Reason.of(
        step.rule(),
        "step",
        "“"
            + step.taskName()
            + "” was added to the policy after the work that follows it was done.");
  }
}
