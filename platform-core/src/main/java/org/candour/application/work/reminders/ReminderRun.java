package org.candour.application.work.reminders;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.assurance.learning.SharingService;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.actions.ActionRow;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.messaging.mail.ActionNotifier;
import org.candour.application.messaging.mail.AssignmentNotifier;
import org.candour.application.messaging.mail.InvitationLinkIssuer;
import org.candour.application.messaging.mail.LearningNotifier;
import org.candour.application.messaging.mail.MailBatch;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.reviews.actions.ActionAccessPolicy;
import org.candour.application.work.reminders.DueReminders.Due;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.domain.body.appointment.CoverPeriod;
import org.candour.domain.pathway.ReminderSchedule.Reminder;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.Authority;

/**
 * Enqueues today's reminders for one partnership, in one transaction. It reads the work once and
 * matches people to it in memory, so only the business unit's members cost statements of their own.
 */
final class ReminderRun {
  private final MailEnqueuer context;
  private final DueReminderCalculator schedules;
  private final DueReminders due;
  private final Instant quietSince;
  private final Set<Notified> recentlyNotified;
  private final MailBatch batch;

  private record Notified(PersonId person, String caseId, String about) {}

  ReminderRun(MailEnqueuer context) {
    this.context = context;
    this.schedules = new DueReminderCalculator(context);
    this.due = DueReminders.read(context, schedules);
    this.quietSince = context.now().minus(ReminderService.QUIET_PERIOD);
    this.recentlyNotified =
        context.repository(OutboxRepository.class).since(context.partnership(), quietSince).stream()
            .map(row -> new Notified(row.person(), row.subject(), row.about()))
            .collect(Collectors.toSet());
    this.batch = new MailBatch(context);
  }

  void enqueue(ReferenceDataCache cache) {
    List<RequestContext> people = people();
    List<OpenTaskItem> tasks = due.allTasks();
    for (RequestContext request : people) {
      TaskQuery own = TaskQuery.of(request);
      Set<OpenTaskItem> mine = own.mineAmong(tasks, cache);
      remindOfDeadlines(own, mine);
      remindOfActions(request);
      remindOfPrivateTasks(own.scope());
      remindOfRequests(own, mine);
    }
    List<AccessScope> businessUnit =
        people.stream()
            .filter(request -> request.caller().inBusinessUnit())
            .map(request -> AccessScope.of(request.accessProfile()))
            .toList();
    List<Due<DueItem>> unitDeadlines = visibleTo(businessUnit, due.deadlines());
    unitDeadlines.forEach(new OverdueWorkNotifier(context, batch)::notifyRecipients);
    visibleTo(businessUnit, due.actions())
        .forEach(new OverdueActionNotifier(context, batch)::notifyRecipients);
    remindOfLearning(people);
    unitDeadlines.forEach(this::remindInvitees);
    visibleTo(businessUnit, due.requests()).forEach(this::remindInviteesOfFollowUp);
    batch.enqueue();
  }

  /** Returns those with a role who can be emailed or have cover, and the business unit. */
  private List<RequestContext> people() {
    PartnershipData data = context.data();
    Authority authority = data.authorityAt(context.now());
    return Stream.of(
            context.reachablePeople().stream(),
            context.reachablePeople().stream()
                .flatMap(by -> data.coveredBy(by, authority.day()).stream()),
            authority.businessUnitMembers().stream())
        .flatMap(persons -> persons)
        .distinct()
        .sorted(Comparator.comparing(PersonId::value))
        .map(person -> new TenantUser(context.partnership(), person))
        .flatMap(
            user -> RequestContext.onBehalfOf(user, data, context.tx(), context.now()).stream())
        .toList();
  }

  private <T> List<Due<T>> visibleTo(List<AccessScope> scopes, List<Due<T>> items) {
    return items.stream()
        .filter(item -> scopes.stream().anyMatch(due.accessTo(item.caseId())::admits))
        .toList();
  }

  private void remindOfDeadlines(TaskQuery own, Set<OpenTaskItem> mine) {
    for (Due<DueItem> deadline : due.deadlines()) {
      if (mayOwe(own, deadline.item())) {
        due.tasksOf(deadline.item()).stream()
            .filter(item -> reaches(own, mine, item, deadline.item().row().dueAt()))
            .map(OpenTaskItem::task)
            .filter(task -> AssignmentNotifier.isEmailed(task, context.now()))
            .findFirst()
            .ifPresent(
                task ->
                    remindWithCover(
                        own.scope().person(),
                        deadline,
                        task.code(),
                        deadline.item().row().occurrence()));
      }
    }
  }

  /**
   * An early reminder follows the lead officer. One for today, or a late one, reaches every owner.
   */
  private boolean reaches(
      TaskQuery own, Set<OpenTaskItem> mine, OpenTaskItem item, Instant dueBefore) {
    return DueDates.hasPassed(dueBefore, LondonTime.endOf(context.today()))
        ? own.isOwn(item.task())
        : mine.contains(item);
  }

  /** The business unit does the work of every group, so any deadline may be its own. */
  private boolean mayOwe(TaskQuery own, DueItem deadline) {
    return (own.request().caller().inBusinessUnit()
            || own.scope().responsibleParty().contains(deadline.row().responsibleParty()))
        && due.accessTo(deadline.subject()).admits(own.scope());
  }

  /** Sends reminders for the user's post-review actions. */
  private void remindOfActions(RequestContext request) {
    if (due.actions().isEmpty()) {
      return;
    }
    Predicate<ActionRow> isOwn = new ActionAccessPolicy(request).assignedAndVisible(due::accessTo);
    for (Due<ActionRow> action : due.actions()) {
      if (isOwn.test(action.item())) {
        remindWithCover(
            request.person(),
            action,
            ActionNotifier.outboxKey(action.item().action()),
            action.item().by().toString());
      }
    }
  }

  /** A task created within the quiet period gets no advance reminder. */
  private void remindOfPrivateTasks(AccessScope scope) {
    for (Due<OwnNoteRow> task : due.privateTasks()) {
      OwnNoteRow note = task.item();
      if (note.person().equals(scope.person())
          && due.accessTo(task.caseId()).admits(scope)
          && (task.reminder().overdue() || note.at().isBefore(quietSince))) {
        remind(List.of(scope.person()), task, note.about(), note.by().orElseThrow().toString());
      }
    }
  }

  private void remindOfRequests(TaskQuery own, Set<OpenTaskItem> mine) {
    for (Due<OpenTaskItem> request : due.requests()) {
      Task task = request.item().task();
      if (reaches(own, mine, request.item(), task.dueBefore().orElseThrow())
          && due.accessTo(request.caseId()).admits(own.scope())) {
        LocalDate by = LondonTime.lastDay(task.dueBefore().orElseThrow());
        if (task.kind().isForAgency()) {
          remindWithCover(own.scope().person(), request, task.code(), by.toString());
        } else {
          remind(List.of(own.scope().person()), request, task.code(), by.toString());
        }
      }
    }
  }

  /**
   * Reminds a user and, if they also have access to the case, the person covering for them today.
   * An advance reminder is left out if the user was notified within the quiet period.
   */
  private void remindWithCover(PersonId person, Due<?> item, String about, String occurrence) {
    if (item.reminder().overdue()
        || !recentlyNotified.contains(new Notified(person, item.caseId(), about))) {
      Optional<PersonId> cover =
          context
              .data()
              .cover(person, context.today())
              .map(CoverPeriod::by)
              .filter(by -> due.accessTo(item.caseId()).admits(scopeOf(by)));
      remind(Stream.concat(Stream.of(person), cover.stream()).toList(), item, about, occurrence);
    }
  }

  private AccessScope scopeOf(PersonId person) {
    PartnershipData data = context.data();
    return AccessScope.of(
        AccessEngine.accessProfile(data.history(), data.appointments(), person, context.now()));
  }

  private void remind(List<PersonId> people, Due<?> item, String about, String occurrence) {
    batch.add(
        people,
        kind(item.reminder()),
        item.caseId(),
        about,
        ReminderService.occurrence(occurrence, item.reminder()));
  }

  /**
   * An invitee has no work list, so their returns are found among the business unit's deadlines.
   */
  private void remindInvitees(Due<DueItem> deadline) {
    for (OpenTaskItem item : due.tasksOf(deadline.item())) {
      Task task = item.task();
      if (task.kind() == Task.Kind.RETURN) {
        String key = keyOf(deadline.reminder(), deadline.item().row().occurrence());
        new InvitationLinkIssuer(context).remind(deadline.caseId(), task, key, quietSince);
      }
    }
  }

  private void remindInviteesOfFollowUp(Due<OpenTaskItem> request) {
    Task task = request.item().task();
    if (task.kind().isFollowUp()) {
      String key = keyOf(request.reminder(), task.lastDay().orElseThrow().toString());
      new InvitationLinkIssuer(context).remind(request.caseId(), task, key, quietSince);
    }
  }

  /** Sends reminders of the bulletins and learning events that agencies have not answered. */
  private void remindOfLearning(List<RequestContext> people) {
    for (SharingService.Awaited awaited : SharingService.awaitingAny(people)) {
      SharedLearning item = awaited.item();
      schedules
          .defaultReminder(item.replyBy())
          .map(reminder -> keyOf(reminder, item.replyBy().toString()))
          .ifPresent(
              key ->
                  new LearningNotifier(context)
                      .remind(awaited.caseId(), item.id(), item.awaited(), key));
    }
  }

  private static String keyOf(Reminder reminder, String occurrence) {
    return kind(reminder) + ReminderService.occurrence(occurrence, reminder);
  }

  private static MailKind kind(Reminder reminder) {
    return reminder.overdue() ? MailKind.LATE : MailKind.SOON;
  }
}
