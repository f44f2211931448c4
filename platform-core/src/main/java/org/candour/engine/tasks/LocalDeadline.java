package org.candour.engine.tasks;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.progress.StatutoryClock;

/**
 * Finds a policy's own deadline for the step that stops a national clock, if it is the earlier.
 * Each method returns the first instant that counts as late. {@link NationalDeadline} covers the
 * opposite order.
 */
public final class LocalDeadline {
  private LocalDeadline() {}

  /** Reads the deadline from a review's steps. */
  public static Optional<Instant> of(ReviewStatus review, StatutoryClock clock) {
    return earliest(
        review.statusesOf(lastStep(review.type(), clock.steps()).stream().toList()).stream()
            .filter(step -> !step.isDone())
            .flatMap(step -> step.due().stream())
            .filter(due -> !due.target())
            .flatMap(due -> due.dueBefore().stream()),
        ClockSnapshot.of(clock));
  }

  /** Reads the deadline from a review's stored tasks, for a list. */
  public static Optional<Instant> of(ReviewType type, ClockSnapshot clock, List<Task> tasks) {
    return earliest(
        lastStep(type, clock.steps()).stream()
            .flatMap(step -> tasks.stream().filter(task -> isFor(task, step, type)))
            .filter(task -> !task.isTarget())
            .flatMap(task -> task.dueBefore().stream()),
        clock);
  }

  /** Returns whether a clock can have such a deadline, so that a list reads tasks only if so. */
  public static boolean isPossible(ReviewType type, ClockSnapshot clock) {
    return lastStep(type, clock.steps())
        .filter(step -> step.limits().stream().anyMatch(limit -> limit.shape().hasDeadline()))
        .isPresent();
  }

  /** Signing off or changing a report is due when the report must be sent. */
  private static boolean isFor(Task task, Step step, ReviewType type) {
    if (task.kind() == Task.Kind.SIGN_OFF_REPORT || task.kind() == Task.Kind.CHANGE_REPORT) {
      return type.report().filter(report -> report.sentAt().contains(step.id())).isPresent();
    }
    return task.kind().isStep() && task.step().equals(step.id());
  }

  /**
   * Returns a clock's last step, if the clock has a national limit and that step only local ones.
   */
  private static Optional<Step> lastStep(ReviewType type, List<String> ids) {
    List<Step> steps = ids.stream().flatMap(id -> type.step(id).stream()).toList();
    return steps.stream().anyMatch(LocalDeadline::hasNationalLimit)
        ? Optional.of(steps.get(steps.size() - 1)).filter(last -> !hasNationalLimit(last))
        : Optional.empty();
  }

  private static boolean hasNationalLimit(Step step) {
    return step.limits().stream().anyMatch(limit -> limit.rule().national());
  }

  private static Optional<Instant> earliest(Stream<Instant> deadlines, ClockSnapshot clock) {
    return deadlines.filter(due -> due.isBefore(clock.dueBefore())).min(Comparator.naturalOrder());
  }
}
