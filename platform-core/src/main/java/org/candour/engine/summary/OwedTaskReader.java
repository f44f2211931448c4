package org.candour.engine.summary;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.OutsideSendBack;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.challenges.ChallengeRespondents;
import org.candour.engine.challenges.Challenges;
import org.candour.engine.challenges.Decider;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.Task.Due;
import org.candour.engine.tasks.Task.Timing;
import org.candour.engine.validation.KnownEntry;

/** Finds what a case still owes: its open deadlines, and the tasks that none of them covers. */
record OwedTaskReader(CaseFile caseFile, Assessment assessment, List<KnownEntry> entries) {

  List<Task> read(List<Task> tasks) {
    List<Task> dated =
        assessment.all().stream()
            .flatMap(review -> Stream.concat(deadlines(review), sentBack(review)))
            .toList();
    List<PendingTask> pending = PendingTask.in(assessment);
    Stream<Task> others =
        tasks.stream()
            .flatMap(task -> timing(task).map(timing -> owed(task, timing, pending)).stream())
            .filter(other -> dated.stream().noneMatch(due -> isSameWork(due, other)));
    return Stream.concat(dated.stream().filter(task -> !repeatsNationalDate(task, dated)), others)
        .distinct()
        .toList();
  }

  private static boolean repeatsNationalDate(Task task, List<Task> all) {
    return !task.isNational()
        && all.stream()
            .anyMatch(
                other ->
                    isSameWork(task, other)
                        && other.isNational()
                        && other.timing().due().equals(task.timing().due().map(Due::asNational)));
  }

  private static boolean isSameWork(Task one, Task other) {
    return one.review().equals(other.review())
        && one.step().equals(other.step())
        && one.owner().equals(other.owner());
  }

  private Stream<Task> deadlines(ReviewStatus review) {
    Optional<StepDeadline> clock =
        review.type().isOfCase()
            ? Optional.empty()
            : ReviewProgress.of(review, assessment.about()).clock().map(StatutoryClock::deadline);
    return Stream.concat(
        assessment.open().stream()
            .filter(due -> due.review().equals(review.review()) && due.dueBefore().isPresent())
            .map(
                due ->
                    owed(
                        review,
                        due,
                        clock.map(due::equals).orElseGet(() -> isFirstLimit(review, due)))),
        clock.filter(due -> !due.isOpen()).flatMap(due -> leftOnClock(review, due)).stream());
  }

  private Task owed(ReviewStatus review, StepDeadline due, boolean ofReview) {
    Optional<String> request = outstandingRequest(review, due);
    return Task.duty(
        answering(review.review()),
        due.step(),
        request.orElse(due.stepName()),
        (request.isPresent() ? OwingParty.BUSINESS_UNIT : ReviewWork.ownerOf(due)).asOwner(),
        Timing.of(ofReview ? dateOf(due).asLimitOfReview() : dateOf(due)));
  }

  /** Returns what the business unit has to do before an agency can owe a return. */
  private Optional<String> outstandingRequest(ReviewStatus review, StepDeadline due) {
    Optional<StepStatus> returns =
        review.step(due.step()).filter(step -> review.type().asksForReturn(step.step()));
    if (returns.isEmpty() || review.type().isMatter()) {
      return Optional.empty();
    }
    boolean unasked =
        due.agency().isPresent()
            ? due.basis().requested().isEmpty()
            : returns.get().agencies().isEmpty();
    if (unasked) {
      return Optional.of("Request agency returns");
    }
    UnreachedAgencies unreached =
        new UnreachedAgencies(caseFile, caseFile.journal().asOf(assessment.knownAt()));
    ReviewStepKey step = new ReviewStepKey(review.review(), due.step());
    return due.agency()
        .filter(agency -> unreached.includes(step, agency, due.day().orElseThrow()))
        .flatMap(any -> caseFile.frameworkOf(review))
        .map(ReviewWork.ownerOf(due)::nameIn)
        .map(OwingParty::addContactFor);
  }

  /** A limit such as the next meeting has no clock, but is still the review's own. */
  private static boolean isFirstLimit(ReviewStatus review, StepDeadline due) {
    return !review.type().isMatter()
        && !review.type().isOfCase()
        && FirstLimit.stepsOf(review.type()).stream().anyMatch(step -> step.id().equals(due.step()))
        && FirstLimit.of(review).map(FirstLimit::due).equals(due.day());
  }

  /** An outside body's disagreement is listed at once, as a challenge is. */
  private static Stream<Task> sentBack(ReviewStatus review) {
    return review.steps().stream()
        .filter(status -> status.state() == StepStatus.State.RETURNED)
        .map(StepStatus::step)
        .flatMap(
            step ->
                OutsideSendBack.awaiting(review, step.id())
                    .map(
                        day ->
                            new Task(
                                review.review(),
                                step.id(),
                                Task.Kind.ANSWER_CHALLENGE,
                                OwingParty.of(step.owner()).asOwner(),
                                "Reconsider the decision, which was sent back",
                                Timing.undated(day),
                                Task.Rank.FIRST))
                    .stream());
  }

  /** A clock runs on after its longest step, until its other steps are done too. */
  private Optional<Task> leftOnClock(ReviewStatus review, StepDeadline clock) {
    return review.steps().stream()
        .filter(status -> !status.isDone())
        .map(StepStatus::step)
        .filter(
            step ->
                FirstLimit.stepsOf(review.type()).contains(step)
                    || ReviewProgress.isOnLaterClock(review.type(), step))
        .findFirst()
        .map(
            step ->
                Task.duty(
                    review.review(),
                    step.id(),
                    step.taskName(),
                    OwingParty.of(step.owner()).asOwner(),
                    Timing.of(dateOf(clock).asLimitOfReview())));
  }

  /** The business unit books and records a group's step, but the group owes it. */
  private Task owed(Task task, Timing timing, List<PendingTask> pending) {
    if (task.answersDisagreement()) {
      return owedAnswer(task, timing);
    }
    Optional<PendingTask> step =
        pending.stream()
            .filter(each -> each.review().equals(task.review()) && each.step().equals(task.step()))
            .filter(
                each ->
                    switch (task.kind()) {
                      case BOOK, DECIDE_AT_MEETING, APPROVE, RECORD_REPLY -> true;
                      case DO -> task.owner().isBusinessUnit() && task.name().equals(each.name());
                      default -> false;
                    })
            .findFirst();
    return new Task(
        answering(task.review()),
        task.step(),
        task.kind() == Task.Kind.ANSWER_CHALLENGE ? task.kind() : Task.Kind.DO,
        step.map(each -> OwingParty.of(each.owner())).orElse(OwingParty.of(task)).asOwner(),
        step.map(PendingTask::name).orElse(task.name()),
        timing,
        Task.Rank.FIRST);
  }

  /** The decision maker must answer, even if the business unit will record the answer. */
  private Task owedAnswer(Task task, Timing timing) {
    Challenge challenge =
        Challenges.in(caseFile, assessment).open().stream()
            .filter(each -> Task.stepOf(each).equals(task.step()))
            .findFirst()
            .orElseThrow();
    Decider decider = ChallengeRespondents.in(caseFile, assessment).decider(challenge);
    OwingParty party =
        decider
            .owner()
            .filter(owner -> decider.isGroup() || !task.owner().isBusinessUnit())
            .map(OwingParty::of)
            .orElse(OwingParty.BUSINESS_UNIT);
    return new Task(
        answering(task.review()),
        task.step(),
        task.kind(),
        party.asOwner(),
        "Answer " + challenge.disagreementName(),
        timing,
        Task.Rank.FIRST);
  }

  /** The first review that stands also answers for the case's own duties. */
  private String answering(String review) {
    List<String> standing =
        assessment.standingReviews().stream().map(ReviewStatus::review).toList();
    return standing.contains(review) ? review : standing.stream().findFirst().orElse("");
  }

  /** Empty if the task lapses, or takes its date from a step's deadline. */
  private Optional<Timing> timing(Task task) {
    Optional<Timing> undated =
        Optional.of(Timing.undated(task.timing().since()))
            .filter(any -> task.dueBefore().isEmpty());
    return switch (task.kind()) {
      case SEND_PACK, COMMENT -> Optional.empty();
      case CHASE -> undated;
      case ANSWER_CHALLENGE -> Optional.of(Timing.undated(task.timing().since()));
      case RECHECK, CHECK_FACTS, REVIEW_DELAY, CHECK_PAUSE, WRITE_SECTION, ANSWER_REQUEST ->
          task.lastDay()
              .filter(day -> !task.isTarget())
              .map(day -> Timing.of(Due.endOf(day)))
              .or(() -> undated);
      default -> undated.or(() -> ofNextReview(task));
    };
  }

  /** The task of opening a review can have that review's date, which no step has until then. */
  private Optional<Timing> ofNextReview(Task task) {
    return assessment
        .step(task.review(), task.step())
        .filter(duty -> duty.step().opens().isPresent())
        .filter(duty -> duty.due().stream().allMatch(due -> due.dueBefore().isEmpty()))
        .flatMap(duty -> task.lastDay())
        .map(day -> Timing.of(Due.endOf(day, task.isTarget())));
  }

  private Due dateOf(StepDeadline due) {
    LocalDate original = firstDate(due);
    LocalDate first =
        due.firstDay()
            .filter(day -> day.isBefore(original) && !due.basis().relaxed())
            .orElse(original);
    Instant before = due.dueBefore().orElseThrow();
    LocalDate current = LondonTime.lastDay(before);
    return new Due(
        before,
        due.target(),
        "",
        new DueDates(
            due.basis()
                .requested()
                .filter(first::isBefore)
                .map(day -> firstGiven(due, day))
                .orElse(first),
            due.basis().missed().orElse(current),
            current),
        due.rule().national(),
        false);
  }

  /** A date that had passed before an agency was asked was never its date, so was not extended. */
  private LocalDate firstGiven(StepDeadline due, LocalDate requested) {
    LocalDate current = due.day().orElseThrow();
    return entries.stream()
        .flatMap(entry -> dateGiven(entry.event(), due).stream())
        .filter(day -> !day.isBefore(requested))
        .findFirst()
        .filter(current::isAfter)
        .orElse(current);
  }

  private static Optional<LocalDate> dateGiven(JournalEvent event, StepDeadline due) {
    if (event instanceof AgencyEvent.AgenciesAsked asked
        && asked.review().equals(due.review())
        && asked.step().equals(due.step())
        && due.agency().filter(asked.agencies()::contains).isPresent()) {
      return asked.dueOn();
    }
    return event instanceof ProgressEvent.DeadlineExtended extended
            && extended.review().equals(due.review())
            && extended.step().equals(due.step())
        ? Optional.of(extended.until())
        : Optional.empty();
  }

  /** Where the policy leaves the date to the case, the first one that was set is the original. */
  private LocalDate firstDate(StepDeadline due) {
    LocalDate current = due.day().orElseThrow();
    return due.extendedFrom()
        .or(
            () ->
                entries.stream()
                    .map(KnownEntry::event)
                    .filter(ProgressEvent.DeadlineExtended.class::isInstance)
                    .map(ProgressEvent.DeadlineExtended.class::cast)
                    .filter(
                        set ->
                            due.calculation().isEmpty()
                                && set.review().equals(due.review())
                                && set.step().equals(due.step())
                                && set.rule().equals(due.rule().id().value()))
                    .map(ProgressEvent.DeadlineExtended::until)
                    .findFirst())
        .filter(current::isAfter)
        .orElse(current);
  }
}
