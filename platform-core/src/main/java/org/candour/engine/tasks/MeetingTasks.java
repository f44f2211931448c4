package org.candour.engine.tasks;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.OwnerVacancyCheck;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Derives the business unit's tasks for what a group decides: booking its meeting, then recording
 * it.
 */
record MeetingTasks(Journal journal, Facts facts, ReviewStatus review) {

  private static final String RECORD = "Record the ";

  boolean isTakenAtMeeting(StepStatus status) {
    return !(status.step() instanceof Step.Obligation)
        && status.takenBy(facts).filter(Owner.OfBody.class::isInstance).isPresent();
  }

  /** Returns the task for a step that {@link #isTakenAtMeeting}, if it has one now. */
  Optional<Task> of(StepStatus status) {
    TaskFactory factory = new TaskFactory(review, status);
    boolean open = ReviewProgress.isActionable(status);
    Optional<EventTime> meeting = meeting(status);
    if (meeting.isPresent()) {
      return meeting
          .filter(when -> open)
          .map(
              when ->
                  factory
                      .task(
                          Task.Kind.DECIDE_AT_MEETING,
                          TaskOwner.BUSINESS_UNIT,
                          StepTasks.name(status))
                      .notBefore(Optional.of(LondonTime.startOf(when.day()))));
    }
    if (preparations(status, MeetingTask.Kind.BOOKING).anyMatch(duty -> !duty.isDone())
        || !(open || canBookAhead(status))) {
      return Optional.empty();
    }
    List<StepDeadline> deadlines =
        Stream.concat(Stream.of(status), preparations(status, MeetingTask.Kind.PAPERS))
            .flatMap(step -> step.due().stream())
            .toList();
    return Optional.of(
        factory.task(
            open ? Task.Kind.BOOK : Task.Kind.BOOK_AHEAD,
            TaskOwner.BUSINESS_UNIT,
            bookingName(status),
            deadlines));
  }

  /** Returns the task of sending the pack for the step's meeting, if one is booked. */
  Optional<Task> pack(StepStatus status) {
    return meeting(status)
        .flatMap(starts -> PackTask.of(journal, review, status.step().id(), starts));
  }

  /** Returns the task that comes first if the step's meeting is booked and its group is empty. */
  Optional<Task> appointment(StepStatus status, Supplier<OwnerVacancyCheck> vacancies) {
    return meeting(status)
        .flatMap(starts -> status.takenBy(facts))
        .filter(group -> vacancies.get().vacancyMessage(group.code()).isPresent())
        .map(
            group ->
                new TaskFactory(review, status)
                    .task(
                        Task.Kind.APPOINT_MEMBERS,
                        TaskOwner.BUSINESS_UNIT,
                        "Appoint the members of " + group.displayText() + " before it meets"));
  }

  /** Whether a duty is to send the papers for a meeting whose booking is itself still a task. */
  boolean awaitsMeeting(StepStatus status) {
    return status.step() instanceof Step.Obligation duty
        && duty.completedBy(MeetingTask.Kind.PAPERS)
            .flatMap(review::step)
            .filter(decision -> isTakenAtMeeting(decision) && meeting(decision).isEmpty())
            .filter(
                decision ->
                    of(decision).isPresent()
                        || preparations(decision, MeetingTask.Kind.BOOKING)
                            .anyMatch(ReviewProgress::isActionable))
            .isPresent();
  }

  /**
   * Diaries fill up, so a meeting is booked as soon as it has a deadline or its papers are ready.
   */
  private boolean canBookAhead(StepStatus status) {
    return status.state() == StepStatus.State.WAITS
        && (TaskFactory.due(status.due()).isPresent()
            || preparations(status, MeetingTask.Kind.PAPERS).anyMatch(ReviewProgress::isActionable))
        && review.offers().stream()
            .anyMatch(
                offer ->
                    offer.act() == Offer.Act.PLAN_MEETING
                        && offer.step().equals(status.step().id())
                        && offer.open());
  }

  private Stream<StepStatus> preparations(StepStatus decision, MeetingTask.Kind kind) {
    return review.steps().stream()
        .filter(
            step ->
                step.step() instanceof Step.Obligation duty
                    && duty.completedBy(kind).equals(Optional.of(decision.step().id())));
  }

  /** Returns when the step's meeting is. One that has already given an answer does not count. */
  Optional<EventTime> meeting(StepStatus status) {
    Optional<ReviewStepKey> key =
        Optional.of(new ReviewStepKey(review.review(), status.step().id()));
    return status
        .planned()
        .filter(
            when ->
                journal
                    .active()
                    .map(KnownEntry::event)
                    .filter(event -> ReviewStepKey.from(event).equals(key))
                    .filter(
                        event ->
                            event instanceof ProgressEvent.DecisionScheduled
                                || event instanceof DecisionEvent.DisagreementRaised
                                || event instanceof DecisionEvent.DisagreementEscalated
                                || ReviewJournalIndex.outcomeOf(event).isPresent())
                    .reduce((earlier, later) -> later)
                    .filter(ProgressEvent.DecisionScheduled.class::isInstance)
                    .isPresent());
  }

  private static String bookingName(StepStatus status) {
    String task = StepTasks.name(status);
    if (task.startsWith(RECORD)) {
      return "Book the meeting for the " + task.substring(RECORD.length());
    }
    // An older framework may name the step only as a noun.
    return task.equals(status.step().name())
        ? "Book the meeting: " + task
        : "Book the meeting to " + Sentence.uncapitalise(task);
  }
}
