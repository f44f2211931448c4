package org.candour.application.messaging.mail;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.request.CommandContext;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.ProgressEvent.DecisionScheduled;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.FactCheckTasks;
import org.candour.engine.tasks.QuestionTasks;
import org.candour.engine.tasks.RequestedTask;
import org.candour.engine.tasks.Task;

/**
 * Notifies the users to whom new entries assign a task in a case. The author of the entries and
 * users without access to the case are skipped.
 *
 * @param all the case journal, including the new entries
 */
public record AssignmentNotifier(
    CommandContext context, String caseId, List<JournalEntry> all, Assessment after) {

  /**
   * Enqueues the notifications.
   *
   * @param entries the entries just appended
   * @param known the case before those entries, if already derived
   * @param derived the case after them
   */
  public void enqueue(
      List<JournalEntry> entries, Optional<DerivedCase> known, DerivedCase derived) {
    boolean noRecipients =
        mailEnqueuer().reachablePeople().isEmpty() && context.data().directory().all().isEmpty();
    if (noRecipients || entries.isEmpty()) {
      return;
    }
    List<Task> tasks = derived.tasksWithoutTargets();
    List<JournalEntry> earlier = all.subList(0, all.size() - entries.size());
    Optional<DerivedCase> previous = known.or(() -> before(earlier));
    Set<Assignment> before =
        previous.stream()
            .flatMap(
                then ->
                    then.tasksWithoutTargets().stream()
                        .filter(task -> isEmailed(task, context.now()))
                        .flatMap(task -> assignments(task, then.assessment()).stream()))
            .collect(Collectors.toSet());
    Map<Boolean, List<Task>> byNovelty =
        tasks.stream()
            .filter(task -> isEmailed(task, context.now()))
            .collect(
                Collectors.partitioningBy(task -> !before.containsAll(assignments(task, after))));
    List<Task> continuing = byNovelty.getOrDefault(false, List.of());
    String place = Long.toString(entries.get(entries.size() - 1).sequence());
    TaskRecipients recipients = new TaskRecipients(context, caseFile(all), after);
    enqueueTasks(byNovelty.getOrDefault(true, List.of()), recipients, MailKind.YOURS, place);
    if (tasks.stream().anyMatch(task -> !task.kind().isStep())) {
      enqueueRequested(previous, recipients);
    }
    FamilyContactNotifier.enqueue(context, caseId, entries);
    new ChallengeNotifier(mailEnqueuer()).enqueue(caseId, caseFile(all), after, entries);
    AuditConcernNotifier.enqueue(context, caseId, caseFile(all), after, entries);
    new ActionNotifier(context, caseId, caseFile(all), after).enqueue(entries);
    entries.stream()
        .map(JournalEntry::event)
        .filter(DecisionScheduled.class::isInstance)
        .map(DecisionScheduled.class::cast)
        .filter(planned -> !wasListed(planned.item(), earlier))
        .forEach(planned -> listed(planned, recipients));
    entries.stream()
        .filter(entry -> entry.event() instanceof NoticeSent)
        .forEach(entry -> notice((NoticeSent) entry.event(), entry.sequence()));
    entries.stream()
        .filter(
            entry -> entry.event() instanceof AgenciesAsked agenciesAsked && agenciesAsked.again())
        .forEach(
            entry ->
                reminded((AgenciesAsked) entry.event(), continuing, recipients, entry.sequence()));
    for (JournalEntry entry : entries) {
      if (entry.event() instanceof QuestionEvent.QuestionChased chased) {
        List<Task> owed =
            continuing.stream()
                .filter(
                    task -> QuestionTasks.questionOf(task).equals(Optional.of(chased.question())))
                .toList();
        enqueueTasks(owed, recipients, MailKind.REMINDED, Long.toString(entry.sequence()));
      } else if (entry.event() instanceof LogEvent.TaskChased chased && !chased.called()) {
        List<Task> owed = tasks.stream().filter(task -> task.code().equals(chased.task())).toList();
        enqueueTasks(owed, recipients, MailKind.REMINDED, Long.toString(entry.sequence()));
      } else if (entry.event() instanceof CommentEvent.DraftSentToAgency sent) {
        List<Task> owed =
            continuing.stream().filter(task -> FactCheckTasks.isAskedBy(task, sent)).toList();
        enqueueTasks(owed, recipients, MailKind.REMINDED, Long.toString(entry.sequence()));
      }
    }
  }

  /** Announces each task on a document once for each time that it is asked for. */
  private void enqueueRequested(Optional<DerivedCase> previous, TaskRecipients recipients) {
    Set<String> announced =
        previous.stream()
            .flatMap(then -> new CaseTasks(then.caseFile(), then.assessment()).requested().stream())
            .map(RequestedTask::code)
            .collect(Collectors.toSet());
    for (RequestedTask request : new CaseTasks(caseFile(all), after).requested()) {
      if (!announced.contains(request.code()) && !isEmailed(request.task(), context.now())) {
        mailEnqueuer()
            .enqueue(
                recipients.of(request.task()),
                MailKind.YOURS,
                caseId,
                DocumentMailRenderer.outboxKey(request),
                Long.toString(request.cause().sequence()));
      }
    }
  }

  /** A task for one subject. A duty that comes to be about another person is announced again. */
  private record Assignment(String task, String subject) {}

  private static List<Assignment> assignments(Task task, Assessment assessment) {
    if (task.kind() == Task.Kind.PREPARE_REPORT) {
      // Starting a report and finishing it are announced separately.
      return List.of(new Assignment(task.code(), task.name()));
    }
    return assessment
        .step(task.review(), task.step())
        .map(StepStatus::subjects)
        .filter(subjects -> task.kind() == Task.Kind.DO && !subjects.isEmpty())
        .orElse(List.of(Family.SUBJECT))
        .stream()
        .map(subject -> new Assignment(task.code(), subject))
        .toList();
  }

  /**
   * Whether a task is announced by the general email. Tasks on documents have emails of their own,
   * and the policy says who is told that a return is overdue. No email urges contact that is
   * paused.
   */
  public static boolean isEmailed(Task task, Instant now) {
    return task.isCurrent(now)
        && !task.isPaused()
        && (task.kind().isStep() || task.kind().isForAgency() || task.answersDisagreement())
        && task.kind() != Task.Kind.CHASE;
  }

  /** Notifies every recipient of a notice, whether or not they have access to the case. */
  private void notice(NoticeSent noticeSent, long sequence) {
    if (noticeSent.to().contains(PersonId.REFERRER)) {
      new ReferrerNoticeNotifier(mailEnqueuer())
          .enqueue(
              caseId,
              NoticeQueries.outboxKey(noticeSent.review(), noticeSent.step()),
              Long.toString(sequence),
              context.person());
    }
    mailEnqueuer()
        .enqueue(
            noticeSent.to().stream().sorted(Comparator.comparing(PersonId::value)).toList(),
            MailKind.NOTICE,
            caseId,
            NoticeQueries.outboxKey(noticeSent.review(), noticeSent.step()),
            Long.toString(sequence));
  }

  private void reminded(
      AgenciesAsked asked, List<Task> tasks, TaskRecipients recipients, long sequence) {
    List<Task> chased =
        tasks.stream()
            .filter(
                task -> task.review().equals(asked.review()) && task.step().equals(asked.step()))
            .filter(task -> task.owner().agency().filter(asked.agencies()::contains).isPresent())
            .toList();
    enqueueTasks(chased, recipients, MailKind.REMINDED, Long.toString(sequence));
  }

  /** One entry can open many tasks, so their notifications share a statement. */
  private void enqueueTasks(
      List<Task> tasks, TaskRecipients recipients, MailKind kind, String occurrence) {
    MailEnqueuer mail = mailEnqueuer();
    List<OutboxRow> rows = new ArrayList<>();
    for (Task task : tasks) {
      rows.addAll(mail.rows(recipients.of(task), kind, caseId, task.code(), occurrence));
      new TeamMailboxNotifier(mail).enqueue(task, kind, caseId, occurrence, context.person());
    }
    mail.put(rows);
  }

  private MailEnqueuer mailEnqueuer() {
    return MailEnqueuer.of(context.request());
  }

  private CaseFile caseFile(List<JournalEntry> entries) {
    return context.data().asCaseFile(caseId, entries);
  }

  private Optional<DerivedCase> before(List<JournalEntry> entries) {
    return entries.stream()
        .reduce((first, second) -> second)
        .map(last -> last.metadata().recorded())
        .map(last -> last.isAfter(context.now()) ? last : context.now())
        .map((Instant latest) -> Engine.assess(caseFile(entries), latest, context.now()))
        .map(assessment -> new DerivedCase(caseFile(entries), assessment));
  }

  /** Rescheduling a meeting plans each of its items again, which is no news. */
  private static boolean wasListed(String item, List<JournalEntry> earlier) {
    return earlier.stream()
        .anyMatch(
            entry -> entry.event() instanceof DecisionScheduled old && old.item().equals(item));
  }

  /** Notifies a body's members of an item that is added after they were invited. */
  private void listed(DecisionScheduled sittingPlanned, TaskRecipients recipients) {
    Set<PersonId> invited =
        new MeetingInvitationNotifier(mailEnqueuer())
            .aboutToBeInvited(sittingPlanned.body(), sittingPlanned.meeting());
    PendingTask.in(after).stream()
        .filter(
            task ->
                task.review().equals(sittingPlanned.review())
                    && task.step().equals(sittingPlanned.step()))
        .filter(
            task ->
                task.owner() instanceof Owner.OfBody ofBody
                    && ofBody.body().equals(sittingPlanned.body()))
        .forEach(
            task ->
                mailEnqueuer()
                    .enqueue(
                        recipients.of(task).stream()
                            .filter(person -> !invited.contains(person))
                            .toList(),
                        MailKind.AGENDA,
                        caseId,
                        task.code(),
                        sittingPlanned.item()));
  }
}
