package org.candour.application.messaging.mail;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.journal.AgencyEvent;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;

/** The returns that an invited person will be able to send once they accept. */
record InviteeRequests(MailEnqueuer context, InvitedPerson invitee) {
  /**
   * Words each outstanding request. The invitee may never have read it, so a reminder repeats it in
   * full.
   */
  List<MailItem> render(MailSender sender, boolean reminder) {
    return outstanding()
        .map(request -> render(request.caseId(), request.task(), sender, reminder))
        .sorted(
            Comparator.comparing((MailItem item) -> item.due().orElse(LocalDate.MAX))
                .thenComparing(MailItem::subject))
        .toList();
  }

  /** Returns the last instant at which any outstanding return is on time. */
  Optional<Instant> lastDue() {
    return outstanding()
        .flatMap(request -> request.task().dueBefore().stream())
        .max(Comparator.naturalOrder())
        .map(late -> late.minusNanos(1));
  }

  private record Request(String caseId, Task task) {}

  private Stream<Request> outstanding() {
    return context.tasks().inCasesAwaitingPeople().entrySet().stream()
        .flatMap(
            inCase ->
                inCase.getValue().stream()
                    .filter(task -> includes(inCase.getKey(), task))
                    .map(task -> new Request(inCase.getKey(), task)));
  }

  private MailItem render(String caseId, Task task, MailSender sender, boolean reminder) {
    CaseRow row = context.caseById(caseId).orElseThrow();
    LoadedCase loaded = context.load(row);
    MailItem request =
        new TaskMailRenderer(context, sender).task(MailKind.YOURS, task, loaded, row.reference());
    if (task.isOverdue(context.now())) {
      return loaded.assessment().matter().isPresent()
          ? request
          : request.withOpening(TaskMailText.SECURE_RECORDS + ".");
    }
    return reminder || wasChased(loaded.caseFile(), task) ? request.asReminder() : request;
  }

  /**
   * Whether the task is a current return or follow-up of the invitee's agency, in a case that will
   * open for them.
   */
  boolean includes(String caseId, Task task) {
    boolean requested = task.kind() == Task.Kind.RETURN || task.kind().isFollowUp();
    if (!requested || !task.isCurrent(context.now())) {
      return false;
    }
    List<Appointment> reserved =
        context
            .data()
            .contacts()
            .appointments()
            .getOrDefault(task.owner().agency().orElse(""), List.of())
            .stream()
            .filter(appointment -> appointment.person().equals(invitee.person()))
            .toList();
    if (reserved.isEmpty()) {
      return false;
    }
    LoadedCase loaded = context.load(caseId);
    CaseFile now = loaded.caseFile();
    CaseFile joined =
        new CaseFile(
            now.subject(),
            now.journal(),
            now.frameworks(),
            now.calendar(),
            new Appointments(
                Stream.concat(now.appointments().all().stream(), reserved.stream()).toList()));
    return new CaseTasks(joined, loaded.assessment()).isFor(task, invitee.person())
        && AccessEngine.checkAccess(joined, loaded.assessment(), invitee.person()).open();
  }

  private boolean wasChased(CaseFile caseFile, Task task) {
    return caseFile.journal().stream()
        .filter(entry -> !entry.metadata().recorded().isBefore(invitee.since()))
        .anyMatch(
            entry ->
                entry.event() instanceof AgencyEvent.AgenciesAsked asked
                    && asked.again()
                    && task.owner().agency().filter(asked.agencies()::contains).isPresent());
  }
}
