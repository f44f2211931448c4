package org.candour.engine.tasks;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.validation.Journal;

/**
 * The task of sending the pack for a booked meeting. A policy's own duty to send the papers takes
 * its place once that opens.
 */
public final class PackTask {
  /** How long before the meeting it appears. */
  private static final int NOTICE_DAYS = 7;

  /**
   * Keeps its key apart from that of recording the decision. No real step has a space in its id.
   */
  private static final String PREFIX = "pack ";

  private PackTask() {}

  /** Returns the id of the step that the task's meeting is to take. */
  public static String decisionOf(Task task) {
    return task.step().substring(PREFIX.length());
  }

  /** Whether the case has yet to record that the pack was sent for a step's meeting. */
  public static boolean isOutstanding(
      Journal journal, ReviewStatus review, String step, String meeting) {
    return review.step(step).filter(status -> !status.isDone()).isPresent()
        && review.steps().stream().noneMatch(status -> coversPapers(status, step))
        && journal
            .active(ProgressEvent.PackSent.class)
            .noneMatch(new ProgressEvent.PackSent(review.review(), step, meeting)::equals);
  }

  /** Whether a task is to send a meeting's papers, and agencies have yet to send their returns. */
  public static boolean awaitsReturns(Task task, Assessment assessment) {
    return assessment
        .review(task.review())
        .flatMap(
            review -> papersFor(task, review).filter(decision -> awaitsReturns(review, decision)))
        .isPresent();
  }

  private static boolean awaitsReturns(ReviewStatus review, String decision) {
    return review.steps().stream()
        .filter(status -> !status.isDone())
        .anyMatch(
            status ->
                status.step() instanceof Step.Obligation duty
                    && review.type().asksForReturn(duty)
                    && !review.type().precedes(decision, duty.id()));
  }

  /** Returns the decision whose papers a task sends, if it sends any. */
  static Optional<String> papersFor(Task task, ReviewStatus review) {
    if (task.kind() == Task.Kind.SEND_PACK) {
      return Optional.of(decisionOf(task));
    }
    return review
        .step(task.step())
        .flatMap(
            status ->
                status.step() instanceof Step.Obligation duty
                    ? duty.completedBy(MeetingTask.Kind.PAPERS)
                    : Optional.empty());
  }

  /** Whether a step is the duty to send the papers for a meeting that has been booked. */
  static boolean isForBookedMeeting(Step step, ReviewStatus review) {
    return step instanceof Step.Obligation duty
        && duty.completedBy(MeetingTask.Kind.PAPERS)
            .flatMap(review::step)
            .flatMap(StepStatus::planned)
            .isPresent();
  }

  private static boolean coversPapers(StepStatus status, String decision) {
    return status.step() instanceof Step.Obligation duty
        && duty.completedBy(MeetingTask.Kind.PAPERS).equals(Optional.of(decision))
        && (status.state() == StepStatus.State.MET || ReviewProgress.isActionable(status));
  }

  static Optional<Task> of(Journal journal, ReviewStatus review, String step, EventTime starts) {
    LocalDate from = starts.day().minusDays(NOTICE_DAYS);
    Instant until = starts.dayOnly() ? LondonTime.endOf(starts.day()) : starts.start();
    return journal
        .active(ProgressEvent.DecisionScheduled.class)
        .filter(planned -> planned.review().equals(review.review()) && planned.step().equals(step))
        .filter(
            planned ->
                journal
                    .active(ProgressEvent.BookingEnded.class)
                    .noneMatch(off -> off.item().equals(planned.item())))
        .reduce((earlier, later) -> later)
        .filter(planned -> isOutstanding(journal, review, step, planned.meeting()))
        .map(
            planned ->
                new Task(
                    review.review(),
                    PREFIX + step,
                    Task.Kind.SEND_PACK,
                    TaskOwner.BUSINESS_UNIT,
                    "Send the pack for the meeting",
                    new Task.Timing(
                        from,
                        Optional.of(LondonTime.startOf(from)),
                        Optional.of(new Task.Due(until, true, ""))),
                    Task.Rank.FIRST));
  }
}
