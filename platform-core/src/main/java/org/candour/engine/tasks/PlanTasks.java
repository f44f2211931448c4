package org.candour.engine.tasks;

import java.util.Optional;
import org.candour.engine.assessment.ReviewStatus;

/**
 * Derives the business unit's tasks on an action plan that belong to no step. Each is a {@link
 * Task.Kind#RECHECK}, because an earlier release that is still serving reads stored tasks.
 */
public final class PlanTasks {
  /** The step of the task to answer a review's recommendations. No real step has this id. */
  public static final String RECOMMENDATIONS = "answer recommendations";

  private PlanTasks() {}

  static Optional<Task> recommendations(ReviewStatus review) {
    return review
        .owesActionsSince()
        .map(
            day ->
                new Task(
                    review.review(),
                    RECOMMENDATIONS,
                    Task.Kind.RECHECK,
                    TaskOwner.BUSINESS_UNIT,
                    "Give each recommendation an action or a reason",
                    new Task.Timing(day, Optional.empty(), Optional.empty()),
                    Task.Rank.FIRST));
  }
}
