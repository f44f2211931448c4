package org.candour.application.messaging.mail;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.application.common.lists.PrivateNote;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Chase;
import org.candour.engine.tasks.QuestionTasks;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.Authority;

/**
 * Words a task or agenda item. There is nothing to send if it is done or has passed to another
 * owner.
 */
record TaskMailRenderer(MailEnqueuer context, MailSender sender) {
  private static final String COVER =
      "You are receiving this because you are covering for a colleague.";

  private static final String SENT_BACK = "The draft has been returned to you for changes.";

  /** Words a step that is still the task of the recipient, or of a colleague whom they cover. */
  Optional<MailItem> stepTask(OutboxRow row, CaseRow caseRow, LoadedCase loaded) {
    CaseTasks tasks = new CaseTasks(loaded.caseFile(), loaded.assessment());
    return find(loaded, row.about())
        .flatMap(
            task ->
                forRecipient(
                        row,
                        loaded,
                        visible -> shows(visible, task),
                        person -> tasks.isFor(task, person),
                        task(
                            MailKind.of(row.kind()),
                            task,
                            loaded,
                            caseRow.reference(),
                            review -> nameFor(row.person(), loaded, review)))
                    .map(item -> isSentBack(task, loaded) ? item.withOpening(SENT_BACK) : item))
        .or(() -> personalRequest(row, loaded, tasks, caseRow.reference()));
  }

  private static boolean isSentBack(Task task, LoadedCase loaded) {
    ReviewStatus review = loaded.assessment().review(task.review()).orElseThrow();
    return task.kind() == Task.Kind.DO
        && ReviewDocument.of(review.type()).stream()
            .filter(document -> document.step().id().equals(task.step()))
            .anyMatch(
                document ->
                    ReviewDocuments.of(review, loaded.caseFile().journal())
                        .sentBackBy(document)
                        .isPresent());
  }

  /** Words a reminder of something that the recipient was asked for by name. */
  private Optional<MailItem> personalRequest(
      OutboxRow row, LoadedCase loaded, CaseTasks tasks, String reference) {
    return tasks.all().stream()
        .filter(
            task ->
                task.code().equals(row.about())
                    && (task.kind().isPersonalRequest() || isOnlyChased(row, task, tasks))
                    && task.isCurrent(context.now())
                    && tasks.isFor(task, row.person()))
        .findFirst()
        .map(task -> task(MailKind.of(row.kind()), task, loaded, reference));
  }

  /** Whether it is a reminder from the business unit of a task that has no general email. */
  private boolean isOnlyChased(OutboxRow row, Task task, CaseTasks tasks) {
    return MailKind.of(row.kind()) == MailKind.REMINDED
        && !task.isPaused()
        && !AssignmentNotifier.isEmailed(task, context.now())
        && tasks.assessment().review(task.review()).isPresent();
  }

  /** Words a case that is still on the agenda of a body that the recipient sits on. */
  Optional<MailItem> agenda(OutboxRow row, CaseRow caseRow, LoadedCase loaded) {
    Assessment assessment = loaded.assessment();
    Authority authority = authority(loaded.caseFile());
    return PendingTask.in(assessment).stream()
        .filter(step -> step.code().equals(row.about()))
        .findFirst()
        .flatMap(
            step ->
                assessment
                    .step(step.review(), step.step())
                    .flatMap(StepStatus::planned)
                    .flatMap(
                        when ->
                            forRecipient(
                                row,
                                loaded,
                                visible ->
                                    visible
                                        .assessment()
                                        .step(step.review(), step.step())
                                        .isPresent(),
                                person ->
                                    step.isFor(person, loaded.caseFile(), authority, assessment),
                                agendaItem(step, when, caseRow.reference()))));
  }

  private Optional<MailItem> forRecipient(
      OutboxRow row,
      LoadedCase loaded,
      Predicate<VisibleCase> isShown,
      Predicate<PersonId> isOwner,
      MailItem item) {
    VisibleCase visible =
        AccessEngine.visibleTo(loaded.caseFile(), loaded.assessment(), row.person());
    boolean mustDeclare = !visible.toDeclare().isEmpty();
    boolean seen = isShown.test(visible);
    if (!context.isFor(row.person(), isOwner) || !(mustDeclare || seen)) {
      return Optional.empty();
    }
    MailItem worded = mustDeclare ? item.withDeclarationFirst() : item;
    return Optional.of(isOwner.test(row.person()) ? worded : worded.withOpening(COVER));
  }

  private static boolean shows(VisibleCase visible, Task task) {
    return task.kind() == Task.Kind.CHECK_FACTS
        || task.answersDisagreement()
        || QuestionTasks.questionOf(task).flatMap(visible.journal()::find).isPresent()
        || visible.assessment().step(task.review(), task.step()).isPresent();
  }

  private Optional<Task> find(LoadedCase loaded, String code) {
    return loaded.derived().tasks().stream()
        .filter(
            task -> task.code().equals(code) && AssignmentNotifier.isEmailed(task, context.now()))
        .findFirst();
  }

  /** Words a task for a recipient who is not a user, if it is still outstanding. */
  Optional<MailItem> outstandingTask(OutboxRow row, String code) {
    return context
        .caseById(row.subject())
        .flatMap(
            caseRow -> {
              LoadedCase loaded = context.load(caseRow);
              return find(loaded, code)
                  .map(task -> task(MailKind.of(row.kind()), task, loaded, caseRow.reference()));
            });
  }

  private Authority authority(CaseFile caseFile) {
    return caseFile.authorityAt(context.now());
  }

  private static String nameFor(PersonId person, LoadedCase loaded, ReviewStatus review) {
    return AccessEngine.visibleTo(loaded.caseFile(), loaded.assessment(), person)
        .assessment()
        .review(review.review())
        .map(ReviewName::of)
        .orElse(review.type().name());
  }

  /** Words a task for someone who may know nothing else about the case. */
  MailItem task(MailKind kind, Task task, LoadedCase loaded, String reference) {
    return task(kind, task, loaded, reference, review -> ReviewName.forWorkIn(review, task.step()));
  }

  private MailItem task(
      MailKind kind,
      Task task,
      LoadedCase loaded,
      String reference,
      Function<ReviewStatus, String> name) {
    ReviewStatus review = loaded.assessment().review(task.review()).orElseThrow();
    Optional<LocalDate> promised =
        Chase.promiseFor(
            task.code(), loaded.caseFile(), loaded.assessment(), List.of(task), context.today());
    MailItem item = task(kind, task, review, promised, reference, name);
    return review.type().isMatter() ? item.aboutMatter(reference) : item;
  }

  private MailItem task(
      MailKind kind,
      Task task,
      ReviewStatus review,
      Optional<LocalDate> promised,
      String reference,
      Function<ReviewStatus, String> name) {
    TaskMailText text =
        new TaskMailText(
            kind,
            reference,
            task.dueBefore().filter(due -> !task.isTarget()),
            promised,
            context.now(),
            sender);
    Optional<Long> question = QuestionTasks.questionOf(task);
    if (question.isPresent()) {
      return text.task(
          task.name(),
          MailItem.Link.to(
              "Read the question and reply for " + task.owner().name(),
              "cases",
              reference,
              "questions",
              question.get().toString()));
    }
    if (task.kind() == Task.Kind.CHECK_FACTS) {
      String link = "Read the draft and comment for " + task.owner().name();
      return text.task(task.name(), DocumentMailRenderer.factCheckLink(link, reference, task));
    }
    if (!task.kind().isForAgency() || review.type().isOfCase()) {
      return text.task(task.name(), MailItem.Link.to("Open the case", "cases", reference));
    }
    List<String> path =
        List.of("cases", reference, "reviews", task.review(), "steps", task.step(), "return");
    MailItem.Link reply = new MailItem.Link("Reply for " + task.owner().name(), path);
    if (task.kind() != Task.Kind.RETURN || review.type().isMatter()) {
      return text.task(task.name(), reply);
    }
    return review.type().step(task.step()).filter(review.type()::isFurtherReturn).isPresent()
        ? text.furtherRequest(task.name(), name.apply(review), reply)
        : text.request(name.apply(review), task.owner().name(), meetingThatNeeds(review), path);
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
  Optional<MailItem> action(OutboxRow row, CaseRow caseRow, LoadedCase loaded) {
    CaseFile caseFile = loaded.caseFile();
    ActionOwners owners = ActionOwners.of(caseFile, authority(caseFile));
    Predicate<PersonId> hasAccess =
        person -> AccessEngine.checkAccess(caseFile, loaded.assessment(), person).open();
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
        dueOn(
                action.dates().binding(),
                promised(lastChase(loaded, Chase.codeOf(action))),
                row,
                caseRow)
            .task(
                "Complete action " + number,
                MailItem.Link.to(
                    "Read the action and record your progress",
                    "cases",
                    caseRow.reference(),
                    "actions",
                    number));
    if (isOwner.test(row.person())) {
      boolean answered =
          MailKind.of(row.kind()) == MailKind.YOURS
              && action.timeRequest().isPresent()
              && action.pendingTimeRequest().isEmpty();
      return Optional.of(
          answered
              ? item.withOpening("The business unit has answered your request for more time.")
              : item);
    }
    return hasAccess.test(row.person()) && context.isFor(row.person(), isOwner)
        ? Optional.of(item.withOpening(COVER))
        : Optional.empty();
  }

  /** Words an open task that the recipient set for themselves, without its text. */
  Optional<MailItem> privateTask(OutboxRow row, CaseRow caseRow) {
    return PrivateNote.all(context.tx(), context.partnership(), caseRow.id(), row.person()).stream()
        .filter(note -> note.about().equals(row.about()) && note.isOpen())
        .flatMap(note -> note.by().stream())
        .findFirst()
        .map(
            due ->
                dueOn(due, Optional.empty(), row, caseRow)
                    .task(
                        "Your private task",
                        MailItem.Link.to(
                            "Open your notes", "cases", caseRow.reference(), "notes")));
  }

  private static Optional<Chase> lastChase(LoadedCase loaded, String code) {
    return Optional.ofNullable(
        Chase.in(loaded.caseFile().journal(), loaded.assessment().plan()).get(code));
  }

  private Optional<LocalDate> promised(Optional<Chase> chase) {
    return chase.filter(last -> last.awaitsPromise(context.today())).flatMap(Chase::promised);
  }

  private TaskMailText dueOn(
      LocalDate day, Optional<LocalDate> promised, OutboxRow row, CaseRow caseRow) {
    return new TaskMailText(
        MailKind.of(row.kind()),
        caseRow.reference(),
        Optional.of(LondonTime.endOf(day)),
        promised,
        context.now(),
        sender);
  }
}
