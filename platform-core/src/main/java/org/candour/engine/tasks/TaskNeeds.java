package org.candour.engine.tasks;

import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;

/** Finds the dated work that a task with no due date holds up, or else serves. */
public record TaskNeeds(Assessment assessment) {

  /** The work on a report that is no step of the pathway. */
  private static final Set<Task.Kind> ON_REPORT =
      EnumSet.of(
          Task.Kind.WRITE_SECTION,
          Task.Kind.COMMENT,
          Task.Kind.ANSWER_COMMENTS,
          Task.Kind.SEND_FACT_CHECK);

  /**
   * An agency may read only its own part of a review, and a date could reveal the outcome of a
   * blind step, so those tasks are given none.
   */
  Task applyTo(Task task) {
    if (task.dueBefore().isPresent()
        || task.timing().need().isPresent()
        || task.owner().agency().isPresent()
        || hasBlindStep()) {
      return task;
    }
    return task.neededBy(assessment.review(task.review()).flatMap(review -> of(task, review)));
  }

  /** Returns what needs a step, whoever owes it. It is only for a full reader of the review. */
  public Optional<Task.Need> ofStep(ReviewStatus review, String step) {
    Task work =
        Task.duty(
            review.review(),
            step,
            "",
            TaskOwner.BUSINESS_UNIT,
            Task.Timing.undated(review.opened().day()));
    return hasBlindStep() ? Optional.empty() : of(work, review);
  }

  private boolean hasBlindStep() {
    return assessment.reviews().stream().anyMatch(ReviewStatus::hasBlindStepOutstanding);
  }

  private Optional<Task.Need> of(Task task, ReviewStatus review) {
    return Stream.concat(forDueDate(task, review).stream(), forMeetings(task, review))
        .min(Comparator.comparing(Task.Need::sortsAt));
  }

  /** Work for a decision is needed by the meeting that is booked to take it. */
  private static Stream<Task.Need> forMeetings(Task task, ReviewStatus review) {
    Optional<String> papersFor = PackTask.papersFor(task, review);
    return review.steps().stream()
        .filter(status -> status.planned().isPresent() && isUndecided(status))
        .filter(
            status ->
                papersFor.equals(Optional.of(status.step().id()))
                    || holdsUp(task, status.step().id(), review)
                    || serves(task, status.step().id(), review))
        .flatMap(status -> status.planned().stream())
        .map(meeting -> new Task.Need(LondonTime.endOf(meeting.day()), 0));
  }

  private static boolean isUndecided(StepStatus status) {
    return !(status.step() instanceof Step.Obligation)
        && (status.state() == StepStatus.State.WAITS || status.state() == StepStatus.State.OPEN);
  }

  private Optional<Task.Need> forDueDate(Task task, ReviewStatus review) {
    Map<String, Instant> dates = new HashMap<>();
    for (StepDeadline due : assessment.open()) {
      if (due.review().equals(review.review())) {
        due.dueBefore()
            .ifPresent(
                before ->
                    dates.merge(
                        due.step(),
                        before,
                        BinaryOperator.minBy(Comparator.<Instant>naturalOrder())));
      }
    }

    return dates.entrySet().stream()
        .filter(due -> holdsUp(task, due.getKey(), review) || serves(task, due.getKey(), review))
        .map(Map.Entry::getValue)
        .min(Comparator.naturalOrder())
        .map(
            first ->
                new Task.Need(
                    first,
                    (int)
                        dates.entrySet().stream()
                            .filter(due -> due.getValue().equals(first))
                            .map(Map.Entry::getKey)
                            .filter(
                                step ->
                                    holdsUp(task, step, review) && !deliversReport(step, review))
                            .count()));
  }

  private static boolean holdsUp(Task task, String step, ReviewStatus review) {
    return new StepDependencies(review.type()).comesBefore(task, step)
        && !hasGoneOnWithout(task.step(), step, review);
  }

  private static boolean hasGoneOnWithout(String earlier, String later, ReviewStatus review) {
    return review.steps().stream()
        .filter(status -> status.isDone() && status.sequence().isPresent())
        .map(status -> status.step().id())
        .anyMatch(
            done -> review.type().precedes(earlier, done) && review.type().precedes(done, later));
  }

  /** Work that is needed only until a decision serves that decision, and whatever follows it. */
  private static boolean serves(Task task, String step, ReviewStatus review) {
    if (task.step().equals(ReviewerTask.STEP)) {
      return review
          .type()
          .appointingStep()
          .filter(appoint -> review.type().precedes(appoint.id(), step))
          .isPresent();
    }
    if (!task.kind().isStep()) {
      return ON_REPORT.contains(task.kind()) && deliversReport(step, review);
    }
    return review
        .type()
        .step(task.step())
        .flatMap(own -> own.guard().neededUntil())
        .filter(decision -> review.step(decision).filter(StepStatus::isDone).isEmpty())
        .filter(decision -> review.type().from(decision).contains(step))
        .isPresent();
  }

  private static boolean deliversReport(String step, ReviewStatus review) {
    return review.type().report().filter(report -> report.sentAt().contains(step)).isPresent()
        || review.type().step(step).filter(Step::signsOffDocument).isPresent();
  }
}
