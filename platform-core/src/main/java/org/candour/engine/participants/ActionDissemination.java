package org.candour.engine.participants;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * Determines who is told of a review's recommendations and actions: the recipients of the duties
 * that directly follow the step they came from.
 */
public record ActionDissemination(ReviewStatus review, ActionPlan plan) {

  /** Returns the duties that pass on this review's recommendations and actions. */
  public List<StepStatus> all() {
    Set<String> steps = new HashSet<>();
    plan.recommendations().stream()
        .filter(recommendation -> recommendation.review().equals(review.review()))
        .flatMap(recommendation -> recommendation.step().stream())
        .forEach(steps::add);
    plan.actions().stream()
        .filter(action -> action.review().equals(review.review()))
        .flatMap(action -> action.step().stream())
        .forEach(steps::add);
    return after(steps).toList();
  }

  /**
   * Returns who is told of an action, based on the step that it or its recommendation came from.
   */
  public List<Owner> recipientsOf(ActionStatus action) {
    Set<String> steps = new HashSet<>();
    action.step().ifPresent(steps::add);
    action
        .recommendation()
        .flatMap(plan::recommendation)
        .flatMap(ActionPlan.Recommendation::step)
        .ifPresent(steps::add);
    return after(steps)
        .map(StepStatus::step)
        .flatMap(step -> ((Step.Obligation) step).recipients().stream())
        .distinct()
        .toList();
  }

  private Stream<StepStatus> after(Collection<String> steps) {
    return review.steps().stream()
        .filter(step -> step.state() != StepStatus.State.NOT_ASKED)
        .filter(step -> step.step() instanceof Step.Obligation duty && !duty.recipients().isEmpty())
        .filter(
            step ->
                step.step()
                    .guard()
                    .prerequisites()
                    .anyMatch(after -> steps.contains(after.step())));
  }
}
