package org.candour.application.messaging.mail;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.cases.notes.PrivateNote;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.validation.Authority;

/**
 * Words an outbox row from the state of the case at send time. There is nothing to send if the task
 * is done or reassigned, or the recipient has lost access.
 */
record MailItemRenderer(MailEnqueuer context, MailSender sender) {
  private static final String COVER =
      "You are receiving this because you are covering for a colleague.";

  Optional<MailItem> render(OutboxRow row) {
    if (MinutesMailRenderer.isMinutes(row.about())) {
      return new MinutesMailRenderer(context).render(row);
    }
    if (PublicMeetingNotifier.handles(row.about())
        && context.tx().cases().byId(context.partnership(), row.subject()).isEmpty()) {
      return new PublicMeetingNotifier(context).render(row);
    }
    if (AccountRequestNotifier.handles(row.about())) {
      return new AccountRequestNotifier(context).render(row);
    }
    if (MailKind.of(row.kind()) == MailKind.PAPERS) {
      return new PackNotifier(context).render(row);
    }
    if (MailKind.of(row.kind()) == MailKind.POLICY) {
      return new PolicyNotifier(context).render(row.about());
    }
    return context
        .tx()
        .cases()
        .byId(context.partnership(), row.subject())
        .flatMap(caseRow -> render(row, caseRow));
  }

  private Optional<MailItem> render(OutboxRow row, CaseRow caseRow) {
    LoadedCase loaded = context.data().cases().load(caseRow, context.now());
    return render(row, caseRow, loaded)
        .map(
            item ->
                loaded.assessment().matter().isPresent()
                    ? item.aboutMatter(caseRow.reference())
                    : item);
  }

  private Optional<MailItem> render(OutboxRow row, CaseRow caseRow, LoadedCase loaded) {
    MailKind kind = MailKind.of(row.kind());
    if (AuditConcernNotifier.handles(row.about())) {
      return AuditConcernNotifier.render(row, caseRow.reference(), loaded);
    }
    if (kind == MailKind.NOTICE || kind == MailKind.UNDONE) {
      return new PolicyRecipientMailRenderer(
              context.now(), sender, row, caseRow.reference(), loaded)
          .render();
    }
    if (LearningNotifier.handles(row.about())) {
      return new LearningNotifier(context).render(row, loaded);
    }
    if (ActionNotifier.isAction(row.about())) {
      return action(row, caseRow, loaded);
    }
    if (!Engine.checkAccess(loaded.caseFile(), loaded.assessment(), row.person()).open()) {
      return Optional.empty();
    }
    if (SurveyResultsNotifier.handles(row.about())) {
      return Optional.of(SurveyResultsNotifier.render(row, caseRow.reference()));
    }
    if (CommentNotifier.handles(row.about())) {
      return CommentNotifier.render(row, loaded);
    }
    if (ReviewerNotifier.handles(row.about())) {
      return ReviewerNotifier.render(row, caseRow.reference(), loaded);
    }
    if (FamilyContactNotifier.handles(row.about())) {
      return FamilyContactNotifier.render(row, caseRow.reference(), loaded);
    }
    if (ReportNotifier.handles(row.about())) {
      return ReportNotifier.render(row, caseRow.reference(), loaded);
    }
    if (PrivateNote.isNoteKey(row.about())) {
      return privateTask(row, caseRow);
    }
    return stepTask(row, caseRow, loaded);
  }

  /** Words a step that is still the task of the recipient, or of a colleague whom they cover. */
  private Optional<MailItem> stepTask(OutboxRow row, CaseRow caseRow, LoadedCase loaded) {
    MailKind kind = MailKind.of(row.kind());
    CaseFile caseFile = loaded.caseFile();
    Assessment assessment = loaded.assessment();
    PersonId person = row.person();
    Authority authority = authority(caseFile);
    VisibleCase visible = Engine.visibleTo(caseFile, assessment, person);
    boolean mustDeclare = !visible.toDeclare().isEmpty();
    Optional<PendingTask> found =
        PendingTask.in(assessment).stream()
            .filter(task -> task.code().equals(row.about()))
            .filter(task -> kind == MailKind.AGENDA || !task.atMeeting(assessment))
            .filter(
                task ->
                    context.isFor(
                        person, assignee -> task.isFor(assignee, caseFile, authority, assessment)))
            .filter(task -> mustDeclare || isVisible(task, visible))
            .findFirst();
    if (found.isEmpty()) {
      return Optional.empty();
    }
    PendingTask task = found.get();
    boolean covering = !task.isFor(person, caseFile, authority, assessment);
    return assessment
        .review(task.review())
        .flatMap(review -> task(kind, task, review, caseRow.reference()))
        .map(item -> mustDeclare ? item.withDeclarationFirst() : item)
        .map(item -> covering ? item.withOpening(COVER) : item);
  }

  private static boolean isVisible(PendingTask task, VisibleCase visible) {
    return visible
        .assessment()
        .review(task.review())
        .flatMap(review -> review.step(task.step()))
        .isPresent();
  }

  /** Words a task for a recipient who is not a user, if it is still outstanding. */
  Optional<MailItem> outstandingTask(OutboxRow row, String code) {
    Optional<CaseRow> caseRow = context.tx().cases().byId(context.partnership(), row.subject());
    if (caseRow.isEmpty()) {
      return Optional.empty();
    }
    Assessment assessment = context.data().cases().load(caseRow.get(), context.now()).assessment();
    return PendingTask.in(assessment).stream()
        .filter(task -> task.code().equals(code))
        .findFirst()
        .flatMap(
            task ->
                assessment
                    .review(task.review())
                    .flatMap(
                        review ->
                            task(
                                MailKind.of(row.kind()), task, review, caseRow.get().reference())));
  }

  private Authority authority(CaseFile caseFile) {
    return Authority.at(context.now(), caseFile.frameworks(), caseFile.appointments());
  }

  private Optional<MailItem> task(
      MailKind kind, PendingTask task, ReviewStatus review, String reference) {
    StepStatus status = review.step(task.step()).orElseThrow();
    if (kind == MailKind.AGENDA) {
      return status.planned().map(when -> agendaItem(task, when, reference));
    }
    Step step = status.step();
    TaskMailText text = new TaskMailText(kind, reference, task.before(), context.now(), sender);
    if (!(step.owner() instanceof Owner.ByAgency) || review.type().isOfCase()) {
      return Optional.of(
          text.task(step.taskName(), MailItem.Link.to("Open the case", "cases", reference)));
    }
    List<String> path =
        List.of("cases", reference, "reviews", task.review(), "steps", task.step(), "return");
    return Optional.of(
        review.type().asksForReturn(step)
            ? text.request(
                review.type().name(), task.owner().name(), meetingThatNeeds(review), path)
            : text.task(
                step.taskName(), new MailItem.Link("Reply for " + task.owner().name(), path)));
  }

  private String meetingThatNeeds(ReviewStatus review) {
    return review.steps().stream()
        .filter(step -> !step.isDone() && step.step() instanceof Step.Decision)
        .filter(step -> step.step().owner() instanceof Owner.OfBody)
        .flatMap(
            step ->
                step.planned().filter(when -> when.last().isAfter(context.now())).stream()
                    .map(
                        when ->
                            " We need it for the meeting of "
                                + step.step().owner().displayText()
                                + " on "
                                + MailDates.brief(when.day())
                                + "."))
        .findFirst()
        .orElse("");
  }

  private static MailItem agendaItem(PendingTask task, EventTime when, String reference) {
    return MailItem.of(
        MailKind.AGENDA,
        "On the agenda: "
            + task.owner().name()
            + ", "
            + MailDates.brief(when)
            + " ("
            + reference
            + ")",
        "Case " + reference + " is on the agenda for " + MailDates.full(when) + ".",
        MailItem.Link.to("Open the case", "cases", reference),
        "If you know the people involved or have worked with them, declare this before the meeting.");
  }

  /** Words an action that is still assigned to the recipient, identified only by its number. */
  private Optional<MailItem> action(OutboxRow row, CaseRow caseRow, LoadedCase loaded) {
    CaseFile caseFile = loaded.caseFile();
    ActionOwners owners = ActionOwners.of(caseFile, authority(caseFile));
    Predicate<PersonId> hasAccess =
        person -> Engine.checkAccess(caseFile, loaded.assessment(), person).open();
    String number = ActionNotifier.number(row.about());
    Optional<ActionStatus> found =
        loaded.assessment().plan().action(ActionNotifier.action(row.about()));
    if (found.isEmpty() || !found.get().state().isOpen()) {
      return Optional.empty();
    }
    ActionStatus action = found.get();
    Predicate<PersonId> isOwner =
        person -> owners.isAssignedTo(person, action, hasAccess.test(person));
    MailItem item =
        dueOn(action.by(), row, caseRow)
            .task(
                "Complete action " + number,
                MailItem.Link.to(
                    "Read the action and record your progress",
                    "cases",
                    caseRow.reference(),
                    "actions",
                    number));
    if (isOwner.test(row.person())) {
      return Optional.of(item);
    }
    return hasAccess.test(row.person()) && context.isFor(row.person(), isOwner)
        ? Optional.of(item.withOpening(COVER))
        : Optional.empty();
  }

  /** Words an open task that the recipient set for themselves, without its text. */
  private Optional<MailItem> privateTask(OutboxRow row, CaseRow caseRow) {
    return NoteService.of(context.tx(), context.partnership(), caseRow.id(), row.person()).stream()
        .filter(note -> note.about().equals(row.about()) && note.isOpen())
        .flatMap(note -> note.by().stream())
        .findFirst()
        .map(
            due ->
                dueOn(due, row, caseRow)
                    .task(
                        "Your private task",
                        MailItem.Link.to(
                            "Open your notes", "cases", caseRow.reference(), "notes")));
  }

  private TaskMailText dueOn(LocalDate day, OutboxRow row, CaseRow caseRow) {
    return new TaskMailText(
        MailKind.of(row.kind()),
        caseRow.reference(),
        Optional.of(LondonTime.endOf(day)),
        context.now(),
        sender);
  }
}
