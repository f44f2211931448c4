package org.candour.engine.tasks;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;

/** Creates the tasks of one step, dated by its deadlines. */
record TaskFactory(ReviewStatus review, StepStatus status) {

  Task task(Task.Kind kind, TaskOwner owner, String name) {
    return task(kind, owner, name, status.due());
  }

  Task task(Task.Kind kind, TaskOwner owner, String name, List<StepDeadline> deadlines) {
    return new Task(
        review.review(),
        status.step().id(),
        kind,
        owner,
        name,
        new Task.Timing(
            review.waitingSince(status.step(), owner.code()), Optional.empty(), due(deadlines)),
        Task.Rank.FIRST);
  }

  /** A task has one date: its earliest deadline or, if it has none, its earliest target. */
  static Optional<Task.Due> due(List<StepDeadline> deadlines) {
    return deadlines.stream()
        .filter(due -> due.isOpen() && due.dueBefore().isPresent())
        .min(Comparator.comparing(StepDeadline::target).thenComparing(StepDeadline.SOONEST))
        .map(TaskFactory::dateOf);
  }

  private static Task.Due dateOf(StepDeadline due) {
    Task.Due date =
        new Task.Due(due.dueBefore().orElseThrow(), due.target(), due.rule().id().value());
    return due.rule().national() && !due.target() ? date.asNational() : date;
  }

  /**
   * Returns when the last of a step's waiting periods ends, such as a notice before publication.
   */
  static Optional<Instant> opens(StepStatus status) {
    return status.due().stream()
        .filter(StepDeadline::isOpen)
        .flatMap(deadline -> deadline.opens().stream())
        .map(DeadlineCalculation::reached)
        .max(Comparator.naturalOrder());
  }
}
