package org.candour.application.work.reminders;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.assurance.learning.SharingService;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.cases.notes.PrivateTask;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.common.store.PendingWorkRepository;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.VisitSchedule;
import org.candour.application.common.store.actions.ActionFilter;
import org.candour.application.common.store.actions.ActionItem;
import org.candour.application.common.store.learning.LearningRepository;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.application.messaging.mail.ActionNotifier;
import org.candour.application.messaging.mail.AssignmentNotifier;
import org.candour.application.messaging.mail.InvitationLinkIssuer;
import org.candour.application.messaging.mail.LearningNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.reviews.actions.ActionAccessPolicy;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.application.work.worklist.WorkListQueries;
import org.candour.domain.body.appointment.CoverPeriod;
import org.candour.domain.pathway.ReminderSchedule.Reminder;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.Authority;

/**
 * Sends reminders for the items on each user's work list, on the days set by the policy, and
 * notifies the additional recipients it names of overdue work.
 *
 * <p>Idempotent: each recipient gets each reminder once per due date, however often this runs.
 */
public record ReminderService(QueryRunner queries) {
  private static final LocalTime EARLIEST_TIME = LocalTime.of(8, 0);

  /** A user who was notified about an item within this period gets no advance reminder for it. */
  private static final Duration QUIET_PERIOD = Duration.ofDays(1);

  /** The maximum number of pages scanned for one user's deadlines, and for all deadlines. */
  private static final int PAGES = 20;

  private static final int PAGES_OF_ALL = 400;

  /**
   * Enqueues today's reminders for a partnership. Does nothing before 08:00 or on a non-working
   * day.
   */
  public void enqueue(PartnershipId partnership) {
    people(partnership).forEach(person -> remind(new TenantUser(partnership, person)));
  }

  /** Returns when the passing of time next makes a partnership's reminders due. */
  public static Instant nextDue(PartnershipActivity activity, Instant now) {
    return activity.next(EARLIEST_TIME, now);
  }

  /**
   * Returns the partnerships in which a reminder may have become due since the last check without a
   * new entry, because a quiet period has ended or a private task was saved.
   */
  public List<PartnershipId> partnershipsToRecheck(Instant lastCheck, Instant now) {
    return queries
        .store()
        .inTransactionWithRetry(
            tx ->
                tx.repository(PendingWorkRepository.class)
                    .withEmailsOrTasks(
                        lastCheck.minus(QUIET_PERIOD),
                        now.minus(QUIET_PERIOD),
                        lastCheck.minus(VisitSchedule.SETTLING_TIME)));
  }

  private List<PersonId> people(PartnershipId partnership) {
    return queries
        .store()
        .inTransactionWithRetry(
            tx -> {
              MailEnqueuer context = mailEnqueuer(partnership, tx);
              LocalDate today = LondonTime.dayOf(context.now());
              boolean hours =
                  context.data().calendar().isWorkingDay(today)
                      && !LocalTime.ofInstant(context.now(), LondonTime.LONDON)
                          .isBefore(EARLIEST_TIME);
              return hours && !context.data().closed() && hasRecipients(context)
                  ? Stream.of(
                          context.reachablePeople().stream(),
                          context.reachablePeople().stream()
                              .flatMap(by -> context.data().coveredBy(by, today).stream()),
                          authority(context).businessUnitMembers().stream())
                      .flatMap(persons -> persons)
                      .distinct()
                      .sorted(Comparator.comparing(PersonId::value))
                      .toList()
                  : List.<PersonId>of();
            });
  }

  private static boolean hasRecipients(MailEnqueuer context) {
    return !context.reachablePeople().isEmpty()
        || context.data().contacts().people().keySet().stream().anyMatch(PersonId::isProvisional);
  }

  private static Authority authority(MailEnqueuer context) {
    return Authority.at(context.now(), context.data().history(), context.data().appointments());
  }

  private MailEnqueuer mailEnqueuer(PartnershipId partnership, Store.Tx tx) {
    Instant now = Clocks.now(queries.clock(), partnership, tx);
    return new MailEnqueuer(
        partnership, tx, new PartnershipData(partnership, tx, queries.cache(), now), now);
  }

  private void remind(TenantUser user) {
    Optional<Caller> caller = queries.resolveCaller(user);
    if (caller.isPresent()) {
      queries
          .store()
          .inTransactionWithRetry(
              tx -> {
                MailEnqueuer context = mailEnqueuer(user.partnership(), tx);
                remind(
                    context, new RequestContext(caller.get(), context.data(), tx, context.now()));
                return user;
              });
    }
  }

  private static void remind(MailEnqueuer context, RequestContext request) {
    Set<String> recentlyNotified =
        context
            .tx()
            .repository(OutboxRepository.class)
            .since(context.partnership(), context.now().minus(QUIET_PERIOD))
            .stream()
            .filter(row -> row.person().equals(request.person()))
            .map(row -> row.subject() + "/" + row.about())
            .collect(Collectors.toSet());
    DueReminderCalculator schedules = new DueReminderCalculator(context);
    WorkListQueries lists = new WorkListQueries(request);

    Instant from = LondonTime.startOf(schedules.windowStart()).plusNanos(1000);
    Instant before = LondonTime.startOf(schedules.windowEnd()).plusNanos(1000);
    TaskQuery own = TaskQuery.of(request);
    // The business unit does the work of every group, so any deadline may be its own.
    List<DueItem> deadlines =
        request.caller().inBusinessUnit()
            ? due(request, lists, Optional.empty(), from, before, PAGES_OF_ALL)
            : due(request, lists, Optional.of(own.scope().responsibleParty()), from, before, PAGES);
    Map<String, List<Task>> tasks =
        context
            .tx()
            .repository(TaskRepository.class)
            .ofCases(
                context.partnership(),
                deadlines.stream().map(DueItem::subject).distinct().toList());
    for (DueItem item : deadlines) {
      tasks.getOrDefault(item.subject(), List.of()).stream()
          .filter(
              task ->
                  own.isOwn(task)
                      && AssignmentNotifier.isEmailed(task, context.now())
                      && isDeadlineOf(task, item.row()))
          .findFirst()
          .ifPresent(
              task ->
                  schedules
                      .dueReminder(item)
                      .filter(
                          turn ->
                              turn.overdue()
                                  || !recentlyNotified.contains(item.subject() + "/" + task.code()))
                      .ifPresent(
                          turn ->
                              context.enqueue(
                                  recipients(context, request, item.subject()),
                                  kind(turn),
                                  item.subject(),
                                  task.code(),
                                  occurrence(item.row().occurrence(), turn))));
    }
    if (request.caller().inBusinessUnit() && schedules.notifiesOthers()) {
      Instant morning = LondonTime.startOf(LondonTime.dayOf(context.now())).plusNanos(1000);
      due(request, lists, Optional.empty(), from, morning, PAGES_OF_ALL).stream()
          .filter(item -> !item.row().responsibleParty().equals(JournalWriter.UNIT))
          .forEach(item -> new OverdueWorkNotifier(context, schedules).notifyRecipients(item));
    }
    if (request.caller().inBusinessUnit()) {
      new OverdueActionNotifier(context, schedules).notifyRecipients(request);
      deadlines.forEach(
          item ->
              remindInvitees(
                  context, schedules, item, tasks.getOrDefault(item.subject(), List.of())));
    }
    remindOfActions(context, request, recentlyNotified, schedules);
    remindOfTasks(context, request, schedules);
    remindOfRequests(context, own, schedules);
    remindOfLearning(context, request, schedules);
  }

  /**
   * An invitee has no work list, so their returns are found among the business unit's deadlines.
   */
  private static void remindInvitees(
      MailEnqueuer context, DueReminderCalculator schedules, DueItem item, List<Task> tasks) {
    InvitationLinkIssuer links = new InvitationLinkIssuer(context);
    for (Task task : tasks) {
      if (task.kind() == Task.Kind.RETURN && isDeadlineOf(task, item.row())) {
        schedules
            .dueReminder(item)
            .ifPresent(
                turn ->
                    links.remind(
                        item.subject(),
                        task,
                        kind(turn) + occurrence(item.row().occurrence(), turn),
                        context.now().minus(QUIET_PERIOD)));
      }
    }
  }

  private static boolean isDeadlineOf(Task task, DueRow row) {
    return task.review().equals(row.review().orElse(ReviewType.OF_CASE))
        && task.step().equals(row.step())
        && (!task.kind().isForAgency() || task.owner().code().equals(row.responsibleParty()));
  }

  private static MailKind kind(Reminder turn) {
    return turn.overdue() ? MailKind.LATE : MailKind.SOON;
  }

  /**
   * Returns the deduplication key, which is distinct for each reminder. Default reminders use the
   * plain key, to match rows already stored.
   */
  static String occurrence(String of, Reminder turn) {
    return turn.isDefault() ? of : of + "#" + turn.days();
  }

  /**
   * Sends reminders for the user's own tasks. A task created within the quiet period gets no
   * advance reminder.
   */
  private static void remindOfTasks(
      MailEnqueuer context, RequestContext request, DueReminderCalculator schedules) {
    for (PrivateTask task : NoteService.tasks(request)) {
      LocalDate by = task.note().by().orElseThrow();
      schedules
          .dueReminder(schedules.defaultSchedule(), by)
          .filter(
              turn ->
                  turn.overdue() || task.note().at().isBefore(context.now().minus(QUIET_PERIOD)))
          .ifPresent(
              turn ->
                  context.enqueue(
                      List.of(request.person()),
                      kind(turn),
                      task.caseId(),
                      task.note().about(),
                      occurrence(by.toString(), turn)));
    }
  }

  /** Sends reminders of what the user was asked for by name, but not on the day of asking. */
  private static void remindOfRequests(
      MailEnqueuer context, TaskQuery own, DueReminderCalculator schedules) {
    LocalDate today = LondonTime.dayOf(context.now());
    for (OpenTaskItem item : own.personalRequests()) {
      Task task = item.task();
      if (task.dueBefore().isPresent()
          && !task.isTarget()
          && task.timing().since().isBefore(today)) {
        LocalDate by = LondonTime.lastDay(task.dueBefore().get());
        schedules
            .dueReminder(schedules.defaultSchedule(), by)
            .ifPresent(
                turn ->
                    context.enqueue(
                        List.of(own.request().person()),
                        kind(turn),
                        item.caseId(),
                        task.code(),
                        occurrence(by.toString(), turn)));
      }
    }
  }

  /**
   * Sends reminders of the bulletins and learning events that the user's agencies have not
   * answered.
   */
  private static void remindOfLearning(
      MailEnqueuer context, RequestContext request, DueReminderCalculator schedules) {
    for (SharedLearning item : SharingService.awaiting(request)) {
      schedules
          .dueReminder(schedules.defaultSchedule(), item.replyBy())
          .ifPresent(
              turn ->
                  new LearningNotifier(context)
                      .remind(
                          context
                              .tx()
                              .repository(LearningRepository.class)
                              .caseOf(context.partnership(), item.id())
                              .orElseThrow()
                              .id(),
                          item.id(),
                          item.awaited(),
                          kind(turn) + occurrence(item.replyBy().toString(), turn)));
    }
  }

  /** Sends reminders for the user's post-review actions. */
  private static void remindOfActions(
      MailEnqueuer context,
      RequestContext request,
      Set<String> lately,
      DueReminderCalculator schedules) {
    for (ActionItem item :
        new ActionAccessPolicy(request)
            .list(ActionFilter.open().before(schedules.windowEnd()).assignedToCaller())) {
      String about = ActionNotifier.outboxKey(item.row().action());
      schedules
          .dueReminder(schedules.defaultSchedule(), item.row().by())
          .filter(turn -> turn.overdue() || !lately.contains(item.row().caseId() + "/" + about))
          .ifPresent(
              turn ->
                  context.enqueue(
                      recipients(context, request, item.row().caseId()),
                      kind(turn),
                      item.row().caseId(),
                      about,
                      occurrence(item.row().by().toString(), turn)));
    }
  }

  /**
   * Returns the user and, if they also have access to the case, the person covering for them today.
   */
  private static List<PersonId> recipients(
      MailEnqueuer context, RequestContext request, String caseId) {
    return Stream.concat(
            Stream.of(request.person()),
            context
                .data()
                .cover(request.person(), LondonTime.dayOf(context.now()))
                .map(CoverPeriod::by)
                .filter(by -> hasAccess(context, caseId, by))
                .stream())
        .toList();
  }

  private static boolean hasAccess(MailEnqueuer context, String caseId, PersonId person) {
    LoadedCase loaded = context.data().cases().load(caseId, context.now());
    return Engine.checkAccess(loaded.caseFile(), loaded.assessment(), person).open();
  }

  /**
   * Returns the item's key, in the same format as {@link
   * org.candour.engine.participants.PendingTask}.
   */
  static String about(DueRow row) {
    return row.review().orElse(ReviewType.OF_CASE)
        + "/"
        + row.step()
        + "/"
        + row.responsibleParty();
  }

  /** Returns the deadlines in cases the user can access, excluding targets. */
  private static List<DueItem> due(
      RequestContext request,
      WorkListQueries lists,
      Optional<Set<String>> owes,
      Instant from,
      Instant before,
      int pages) {
    DueFilter filter =
        new DueFilter(Optional.of(from), Optional.of(before), owes, Optional.of(DueRow.AIM));
    List<DueItem> all = new ArrayList<>();
    for (int page = 1; page <= pages; page++) {
      List<DueItem> found =
          request.tx().dueDates().list(request.partnership(), lists.to(), filter, page);
      found.stream().filter(item -> item.caseReference().isPresent()).forEach(all::add);
      if (found.size() < DueItem.PAGE) {
        return all;
      }
    }
    return all;
  }
}
