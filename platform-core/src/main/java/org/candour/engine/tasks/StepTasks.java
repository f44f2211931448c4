package org.candour.engine.tasks;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.StatutoryNotices;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.OwnerVacancyCheck;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.PlanRequirements;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.UninvitedReviewer;
import org.candour.engine.participants.CaseParticipants;
import org.candour.engine.participants.MemberResponses;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.reports.ReportContent;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.validation.Authority;

/** Turns the outstanding steps of one review into tasks. */
record StepTasks(
    CaseFile caseFile, Assessment assessment, ReviewStatus review, List<PendingTask> pending) {

  /** How long before its due date an impact check, or the repeat of a duty, is worth doing. */
  private static final int NOTICE_DAYS = 14;

  /** Returns the tasks in the order of their steps. */
  List<Task> all() {
    MeetingTasks meetings = new MeetingTasks(caseFile.journal(), assessment.facts(), review);
    List<Task> tasks = new ArrayList<>();
    for (StepStatus status : review.steps()) {
      if (status.isDone()
          || review.type().isAtWill(status.step())
          || hasNoProgressToReport(status)) {
        continue;
      }
      if (status.asksMembers() && meetings.meeting(status).isEmpty()) {
        tasks.addAll(ofMembers(status, meetings));
      } else if (meetings.isTakenAtMeeting(status)) {
        meetings
            .appointment(status, this::vacancies)
            .or(() -> meetings.of(status))
            .ifPresent(tasks::add);
      } else if (ReviewProgress.isActionable(status) && !meetings.awaitsMeeting(status)) {
        tasks.addAll(of(status));
      }
    }
    review.type().report().flatMap(this::startOfReport).ifPresent(tasks::add);
    return tasks.stream().map(new TaskHistory(caseFile, assessment, review)::applyTo).toList();
  }

  /** A report can be written while its decision awaits only an endorsement. */
  private Optional<Task> startOfReport(ReportTemplate report) {
    List<StepStatus> awaited =
        report.decisions().stream()
            .flatMap(id -> review.step(id).stream())
            .filter(status -> !status.isDone())
            .toList();
    if (awaited.stream().noneMatch(ReviewProgress::isActionable)
        || !awaited.stream().allMatch(status -> status.step() instanceof Step.Endorsement)
        || SendingRule.isMet(review, caseFile.journal())) {
      return Optional.empty();
    }
    ReportContent content =
        ReportContent.of(caseFile.frameworkOf(review).orElseThrow(), assessment, review, caseFile);
    boolean started = !content.status().edits().isEmpty();
    if (started && content.isComplete()) {
      return Optional.empty();
    }
    return review
        .stepsSending(report)
        .filter(status -> status.state() == StepStatus.State.WAITS)
        .findFirst()
        .map(
            status ->
                new TaskFactory(review, status)
                    .task(
                        Task.Kind.PREPARE_REPORT,
                        TaskOwner.BUSINESS_UNIT,
                        (started ? "Finish the " : "Start the ") + report.nameInSentence()));
  }

  /** Asks each member to respond. If all have and nothing is decided, the group has to meet. */
  private List<Task> ofMembers(StepStatus status, MeetingTasks meetings) {
    if (!ReviewProgress.isActionable(status)) {
      return List.of();
    }
    List<PersonId> awaited =
        MemberResponses.of(caseFile, assessment, review, status)
            .map(MemberResponses::awaited)
            .orElse(List.of());
    TaskFactory factory = new TaskFactory(review, status);
    Owner group = status.step().owner();
    if (awaited.isEmpty()) {
      return vacancies().vacancyMessage(group.code()).isPresent()
          ? List.of(
              factory.task(
                  Task.Kind.APPOINT_MEMBERS,
                  TaskOwner.BUSINESS_UNIT,
                  "Appoint the members of " + group.displayText()))
          : meetings.of(status).stream().toList();
    }
    String part = "a member of " + group.displayText();
    return awaited.stream()
        .map(
            member ->
                factory
                    .task(
                        Task.Kind.APPROVE,
                        TaskOwner.of(member, part),
                        "Give your response: " + status.step().name())
                    .notBefore(from(status)))
        .toList();
  }

  /** Returns the tasks of sending packs, which belong to no stage and are never queued. */
  List<Task> packs() {
    MeetingTasks meetings = new MeetingTasks(caseFile.journal(), assessment.facts(), review);
    return review.steps().stream()
        .filter(
            status ->
                status.planned().isPresent()
                    && !status.isDone()
                    && meetings.isTakenAtMeeting(status))
        .filter(status -> meetings.appointment(status, this::vacancies).isEmpty())
        .flatMap(status -> meetings.pack(status).stream())
        .toList();
  }

  /** Returns the task of inviting a reviewer who has one of these tasks, but no access yet. */
  Optional<Task> invitation(List<Task> tasks) {
    if (UninvitedReviewer.of(review, caseFile.journal()).isEmpty()) {
      return Optional.empty();
    }
    Step.Obligation appointment = review.type().appointingStep().orElseThrow();
    StepStatus appointed = review.step(appointment.id()).orElseThrow();
    Instant added =
        appointed
            .sequence()
            .flatMap(caseFile.journal()::find)
            .map(known -> known.entry().metadata().recorded())
            .orElse(assessment.about());
    Task invitation =
        new TaskFactory(review, appointed)
            .task(Task.Kind.DO, TaskOwner.BUSINESS_UNIT, "Invite the reviewer", List.of())
            .arisingOn(LondonTime.dayOf(added));
    return tasks.stream()
        .filter(
            task ->
                review.type().step(task.step()).map(Step::owner).orElse(null)
                        instanceof Owner.HolderOf holder
                    && appointment.appoints().equals(Optional.of(holder.post())))
        .map(task -> task.timing().since())
        .min(Comparator.naturalOrder())
        .map(invitation::arisingOn);
  }

  private OwnerVacancyCheck vacancies() {
    Authority authority = caseFile.authorityAt(assessment.about());
    return new OwnerVacancyCheck(
        authority.seats(caseFile.frameworkOf(review).orElseThrow(), assessment.facts()),
        authority.day());
  }

  /** Returns the task that frees a review in which a step waits for a fact that is not known. */
  Optional<Task> missingDetails() {
    return review.steps().stream()
        .filter(
            status ->
                status.state() == StepStatus.State.WAITS
                    && MissingFacts.of(status.step(), assessment.facts()).isPresent())
        .findFirst()
        .map(
            status ->
                new TaskFactory(review, status)
                    .task(
                        Task.Kind.CONFIRM_DETAILS,
                        TaskOwner.BUSINESS_UNIT,
                        "Confirm whether this applies: " + status.step().name()));
  }

  /** A progress report that has no interval is a task again only when an action has moved on. */
  private boolean hasNoProgressToReport(StepStatus status) {
    return status.step().items().reportsOnActions()
        && status.step().recurrence().isEmpty()
        && status
            .sequence()
            .filter(
                report ->
                    assessment.plan().ofReview(review.review()).actions().stream()
                        .flatMap(action -> action.updates().stream())
                        .allMatch(update -> update.sequence() < report))
            .isPresent();
  }

  private List<Task> of(StepStatus status) {
    List<PendingTask> owed =
        pending.stream()
            .filter(
                task ->
                    task.review().equals(review.review()) && task.step().equals(status.step().id()))
            .toList();
    if (status.step().owner() instanceof Owner.ByAgency) {
      return new AgencyTasks(caseFile, assessment, review, status).all(owed);
    }
    TaskFactory factory = new TaskFactory(review, status);
    if (status.step() instanceof Step.Endorsement reply && reply.owner() instanceof Owner.Outside) {
      return List.of(
          factory
              .task(Task.Kind.RECORD_REPLY, TaskOwner.awaiting(reply.owner()), name(status))
              .notBefore(from(status)));
    }
    Optional<ReportTemplate> report =
        review.type().report().filter(template -> template.sentAt().contains(status.step().id()));
    Optional<String> unsigned =
        report.flatMap(template -> SendingRule.outstanding(review, caseFile.journal()));
    if (unsigned.isPresent()) {
      boolean drafting = ReportStatus.of(review.review(), caseFile.journal()).assignee().isEmpty();
      return drafting && isFirstToSend(status, report.get())
          ? List.of(factory.task(Task.Kind.PREPARE_REPORT, TaskOwner.BUSINESS_UNIT, unsigned.get()))
          : List.of();
    }
    if (report.isPresent()
        && ReportStatus.of(review.review(), caseFile.journal()).isSignedByStandIn()) {
      // The usual signer is away, so the business unit sends it for them.
      return List.of(factory.task(Task.Kind.DO, TaskOwner.BUSINESS_UNIT, name(status)));
    }
    // The owner of an escalation level may not be known yet.
    TaskOwner owner =
        new CaseParticipants(caseFile, assessment)
            .namedRole(review, status.step())
            .filter(role -> vacancies().vacancyMessage(role.code()).isEmpty())
            .or(() -> owed.stream().findFirst().map(PendingTask::owner))
            .map(TaskOwner::of)
            .orElse(TaskOwner.BUSINESS_UNIT);
    if (awaitsFamilyList(status.step(), owner)) {
      return List.of(
          factory.task(
              Task.Kind.DO,
              TaskOwner.BUSINESS_UNIT,
              "List the family for " + owner.name() + " to contact"));
    }
    if (awaitsActions(status.step(), owner)) {
      return List.of(
          factory.task(
              Task.Kind.DO,
              TaskOwner.BUSINESS_UNIT,
              "Complete the action plan for " + owner.name()));
    }
    Optional<Task.Due> due = new OpeningDeadlines(caseFile, assessment, review).of(status);
    if (new PublicationChecklist(review, status, LondonTime.dayOf(assessment.about()))
        .reportToAmend(caseFile.journal())
        .isPresent()) {
      return List.of(
          factory
              .task(kind(status, owner), owner, "Have the report amended and signed off again")
              .dueBy(due));
    }
    return List.of(
        factory.task(kind(status, owner), owner, name(status)).dueBy(due).notBefore(from(status)));
  }

  /**
   * Only the business unit can add a relative, so another owner has nobody to contact until then.
   */
  private boolean awaitsFamilyList(Step step, TaskOwner owner) {
    return step.items().isFor(StepItems.ForEach.FAMILY_MEMBER)
        && isOutsideUnit(step, owner)
        && caseFile.contacts().in(StepItems.ForEach.FAMILY_MEMBER).isEmpty();
  }

  /** The business unit draws up a plan that another owner only has to send. */
  private boolean awaitsActions(Step step, TaskOwner owner) {
    return step instanceof Step.Obligation duty
        && duty.answers().isEmpty()
        && step.items().fills(StepItems.Makes.ACTIONS)
        && isOutsideUnit(step, owner)
        && !PlanRequirements.of(
                step,
                "",
                PlanProposals.in(caseFile.journal())
                    .draft(assessment.plan())
                    .ofReview(review.review()))
            .isEmpty();
  }

  private boolean isOutsideUnit(Step step, TaskOwner owner) {
    return !owner.isBusinessUnit()
        && !(step.owner() instanceof Owner.HolderOf holder
            && caseFile
                .frameworkOf(review)
                .filter(version -> version.businessUnitPosts().contains(holder.post()))
                .isPresent());
  }

  private boolean isFirstToSend(StepStatus status, ReportTemplate report) {
    return review.steps().stream()
        .filter(
            step -> ReviewProgress.isActionable(step) && report.sentAt().contains(step.step().id()))
        .findFirst()
        .filter(first -> first.step().id().equals(status.step().id()))
        .isPresent();
  }

  private static Task.Kind kind(StepStatus status, TaskOwner owner) {
    if (status.step() instanceof Step.Obligation duty) {
      return duty.requests().isPresent() ? Task.Kind.REQUEST_RETURNS : Task.Kind.DO;
    }
    return owner.isBusinessUnit() ? Task.Kind.DO : Task.Kind.APPROVE;
  }

  static String name(StepStatus status) {
    return status.state() == StepStatus.State.WITH_LADDER
        ? "Settle the disagreement"
        : status.step().taskName();
  }

  private Optional<Instant> from(StepStatus status) {
    if (status.step().items().isFor(StepItems.ForEach.COMPLETED_ACTION)) {
      return TaskFactory.due(status.due()).map(Task.Due::before).map(StepTasks::noticeOf);
    }
    Optional<Instant> repeat = nextRepeat(status).flatMap(StepDeadline::dueBefore);
    if (repeat.isPresent()) {
      return repeat.map(StepTasks::noticeOf);
    }

    Optional<Instant> returns =
        awaitedReturns(status.step())
            .flatMap(step -> TaskFactory.due(step.due()))
            .map(Task.Due::before);
    return Stream.concat(TaskFactory.opens(status).stream(), returns.stream())
        .max(Comparator.naturalOrder());
  }

  private static Instant noticeOf(Instant dueBefore) {
    return LondonTime.startOf(LondonTime.lastDay(dueBefore).minusDays(NOTICE_DAYS));
  }

  private static Optional<StepDeadline> nextRepeat(StepStatus status) {
    return status
        .step()
        .recurrence()
        .flatMap(
            again -> status.due().stream().filter(StepDeadline::isOpen).min(StepDeadline.SOONEST));
  }

  /**
   * Returns the returns that a step works on, while none has arrived. Such a duty opens with the
   * returns, in their stage, and is needed until the same decision. A booked meeting needs its
   * papers even if no return comes.
   */
  private Optional<StepStatus> awaitedReturns(Step step) {
    if (step.guard().neededUntil().isEmpty()
        || PackTask.isForBookedMeeting(step, review)
        || step.labels().stage().isEmpty()
        || StatutoryNotices.of(review.type()).includes(step.id())
        || step.owner() instanceof Owner.ByAgency) {
      return Optional.empty();
    }
    return review.steps().stream()
        .filter(status -> status.state() == StepStatus.State.OPEN && status.byAgency().isEmpty())
        .filter(status -> worksOn(step, status.step()))
        .findFirst();
  }

  private static boolean worksOn(Step step, Step returns) {
    return step instanceof Step.Obligation duty
        && duty.requests().isEmpty()
        && returns.owner() instanceof Owner.ByAgency
        && step.guard().neededUntil().equals(returns.guard().neededUntil())
        && step.labels().stage().equals(returns.labels().stage())
        && step.guard().prerequisites().toList().equals(returns.guard().prerequisites().toList());
  }
}
