package org.candour.engine.tasks;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * The work that several reviews of one case need at once: the same step, under the same rule, from
 * the same owner. It is one task, although each review still records its own step.
 */
public record JointTasks(Assessment assessment) {

  /** Returns the tasks of other reviews that are done together with this one. */
  public List<Task> with(Task task, List<Task> tasks) {
    return tasks.stream()
        .filter(other -> !other.review().equals(task.review()) && other.step().equals(task.step()))
        .filter(other -> other.owner().equals(task.owner()) && isSameWork(task, other))
        .toList();
  }

  /** Returns the tasks, with joint work queued behind the review that needs it soonest. */
  List<Task> merged(List<Task> tasks) {
    if (assessment.reviews().size() < 2) {
      return tasks;
    }
    Comparator<Task> soonest =
        Comparator.comparing((Task task) -> task.dueBefore().orElse(Instant.MAX))
            .thenComparing(tasks::indexOf);
    return tasks.stream()
        .map(
            task ->
                with(task, tasks).stream()
                        .anyMatch(
                            other -> !other.rank().queued() && soonest.compare(other, task) < 0)
                    ? task.ranked(new Task.Rank(0, true, 0))
                    : task)
        .toList();
  }

  /**
   * Whether the task would ask agencies for what another review has asked them, or is to ask them.
   * The panel then reads one set of returns for both, so nobody writes theirs twice.
   */
  boolean repeatsRequest(Task task) {
    if (task.kind() != Task.Kind.REQUEST_RETURNS) {
      return false;
    }
    ReviewStatus review = assessment.review(task.review()).orElseThrow();
    Step step = review.type().step(task.step()).orElseThrow();
    return canShareReturns(review, step)
        && assessment.reviews().stream()
            .filter(other -> !other.review().equals(review.review()))
            .anyMatch(other -> gathersFor(review, step, other));
  }

  /**
   * A review needs returns of its own if it has a deadline for them or drafts a report from them.
   */
  private static boolean canShareReturns(ReviewStatus review, Step step) {
    return review.type().asksForReturn(step)
        && review.type().report().isEmpty()
        && step.guard().neededUntil().isPresent()
        && step.guard().prerequisites().findAny().isEmpty()
        && step.limits().stream().noneMatch(limit -> limit.shape().hasDeadline());
  }

  private boolean gathersFor(ReviewStatus review, Step step, ReviewStatus other) {
    Optional<StepStatus> theirs =
        other
            .step(step.id())
            .filter(status -> isSameStep(step, status.step()))
            .filter(status -> canShareReturns(other, status.step()));
    if (theirs.isEmpty()) {
      return false;
    }
    StepStatus decision =
        theirs.get().step().guard().neededUntil().flatMap(other::step).orElseThrow();
    if (theirs.get().agencies().isEmpty()) {
      List<ReviewStatus> reviews = assessment.reviews();
      return theirs.get().state() == StepStatus.State.OPEN
          && reviews.indexOf(other) < reviews.indexOf(review);
    }
    return !decision.isDone()
        || decision.met().filter(met -> met.last().isAfter(review.opened().start())).isPresent();
  }

  private boolean isSameWork(Task task, Task other) {
    Optional<Step> step = step(task);
    Optional<Step> theirs = step(other);
    if (step.isEmpty() || theirs.isEmpty() || !isSameStep(step.get(), theirs.get())) {
      return false;
    }
    if (isBooking(task)) {
      return isBooking(other);
    }
    return task.kind() == other.kind()
        && (task.kind() == Task.Kind.DO || task.kind() == Task.Kind.APPROVE)
        && ((isOneAct(step.get()) && isOneAct(theirs.get()))
            || papersFor(task)
                .filter(meeting -> papersFor(other).equals(Optional.of(meeting)))
                .isPresent());
  }

  /** Returns when the meeting is, if the task is to send its papers. */
  private Optional<EventTime> papersFor(Task task) {
    ReviewStatus review = assessment.review(task.review()).orElseThrow();
    return step(task).orElseThrow() instanceof Step.Obligation duty
        ? duty.completedBy(MeetingTask.Kind.PAPERS)
            .flatMap(review::step)
            .flatMap(StepStatus::planned)
        : Optional.empty();
  }

  private static boolean isBooking(Task task) {
    return task.kind() == Task.Kind.BOOK || task.kind() == Task.Kind.BOOK_AHEAD;
  }

  /** Whether one person's single act can serve two reviews: a response, or an opening notice. */
  private static boolean isOneAct(Step step) {
    if (!(step.owner() instanceof Owner.HolderOf)
        || step.questions().stream().anyMatch(PathwayQuestion::isDocument)) {
      return false;
    }
    return step instanceof Step.Endorsement
        || (step instanceof Step.Obligation duty
            && !duty.recipients().isEmpty()
            && duty.answers().isEmpty()
            && duty.requests().isEmpty()
            && duty.meetingTask().isEmpty()
            && duty.guard().prerequisites().findAny().isEmpty());
  }

  private static boolean isSameStep(Step step, Step other) {
    return step.rule().id().equals(other.rule().id()) && step.owner().equals(other.owner());
  }

  private Optional<Step> step(Task task) {
    return assessment.stepDefinition(task.review(), task.step());
  }
}
