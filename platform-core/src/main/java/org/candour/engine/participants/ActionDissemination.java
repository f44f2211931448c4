package org.candour.engine.participants;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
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
    ActionPlan own = plan.ofReview(review.review());
    own.recommendations()
        .forEach(recommendation -> steps.addAll(sources(recommendation.step().stream())));
    own.actions().forEach(action -> steps.addAll(sourcesOf(action)));
    return after(steps).toList();
  }

  /**
   * Returns who is told of an action, based on the step that it or its recommendation came from.
   */
  public List<Owner> recipientsOf(ActionStatus action) {
    return after(sourcesOf(action))
        .map(StepStatus::step)
        .flatMap(step -> ((Step.Obligation) step).recipients().stream())
        .distinct()
        .toList();
  }

  private List<String> sourcesOf(ActionStatus action) {
    Optional<String> ofRecommendation =
        action
            .recommendation()
            .flatMap(plan::recommendation)
            .flatMap(ActionPlan.Recommendation::step);
    return sources(Stream.concat(action.step().stream(), ofRecommendation.stream()));
  }

  /** What was added without naming a step counts as coming from those that make the plan. */
  private List<String> sources(Stream<String> named) {
    List<String> steps = named.toList();
    return steps.isEmpty()
        ? review.type().steps().stream()
            .filter(step -> step.items().makesPlan())
            .map(Step::id)
            .toList()
        : steps;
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
