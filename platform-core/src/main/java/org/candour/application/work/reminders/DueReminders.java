package org.candour.application.work.reminders;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.actions.ActionRow;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.application.common.tasks.PartnershipTasks;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.domain.pathway.ReminderSchedule.Reminder;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.Task;

/**
 * All of a partnership's work that has a reminder today, read once for everyone.
 *
 * @param requests what people were asked for by name and agencies in a question, but not on the day
 *     of asking
 * @param tasks the open tasks of the cases that have a deadline, by case id
 * @param access who may open the cases concerned, by case id
 */
record DueReminders(
    List<Due<DueItem>> deadlines,
    List<Due<ActionRow>> actions,
    List<Due<OwnNoteRow>> privateTasks,
    List<Due<OpenTaskItem>> requests,
    Map<String, List<Task>> tasks,
    Map<String, CaseAccessProjection> access) {
  private static final List<Task.Kind> REQUESTS =
      Stream.of(Task.Kind.values())
          .filter(kind -> kind.isPersonalRequest() || kind.isFollowUp())
          .toList();

  private static final CaseAccessProjection NO_PARTIES =
      new CaseAccessProjection(List.of(), Set.of(), Map.of());

  /** An item of work with today's reminder. */
  record Due<T>(String caseId, T item, Reminder reminder) {}

  static DueReminders read(MailEnqueuer context, DueReminderCalculator schedules) {

    PartnershipTasks all = context.tasks();
    LocalDate end = schedules.windowEnd();
    Instant from = LondonTime.startOf(schedules.windowStart()).plusNanos(1000);
    Instant before = LondonTime.startOf(end).plusNanos(1000);
    List<DueItem> dated = all.deadlines(from, before);
    Map<SummaryRepository.ReviewKey, String> types =
        all.reviewTypes(
            dated.stream()
                .filter(schedules::mayHaveOwnSchedule)
                .map(DueItem::subject)
                .distinct()
                .toList());
    List<Due<DueItem>> deadlines =
        due(
            dated,
            DueItem::subject,
            item -> schedules.dueReminder(item, Optional.ofNullable(types.get(reviewOf(item)))));
    List<Due<ActionRow>> actions =
        due(all.actions(end), ActionRow::caseId, action -> schedules.defaultReminder(action.by()));
    List<Due<OwnNoteRow>> privateTasks =
        due(
            all.privateTasks(end),
            OwnNoteRow::subject,
            note -> note.by().flatMap(schedules::defaultReminder));
    List<Due<OpenTaskItem>> requests =
        due(
            all.dated(REQUESTS),
            OpenTaskItem::caseId,
            request ->
                lastDayOf(request.task(), context.now())
                    .filter(end::isAfter)
                    .flatMap(schedules::defaultReminder));
    Set<String> caseIds =
        Stream.of(deadlines, actions, privateTasks, requests)
            .flatMap(List::stream)
            .map(Due::caseId)
            .collect(Collectors.toSet());
    return new DueReminders(
        deadlines,
        actions,
        privateTasks,
        requests,
        all.inCases(deadlines.stream().map(Due::caseId).distinct().toList()),
        context.tx().parties().ofCases(context.partnership(), caseIds));
  }

  private static SummaryRepository.ReviewKey reviewOf(DueItem deadline) {
    return new SummaryRepository.ReviewKey(
        deadline.subject(), deadline.row().review().orElse(ReviewType.OF_CASE));
  }

  private static <T> List<Due<T>> due(
      List<T> items, Function<T, String> caseId, Function<T, Optional<Reminder>> reminder) {
    List<Due<T>> due = new ArrayList<>();
    for (T item : items) {
      reminder.apply(item).ifPresent(found -> due.add(new Due<>(caseId.apply(item), item, found)));
    }
    return due;
  }

  /** Returns a request's last day, or empty if it should get no reminder now. */
  private static Optional<LocalDate> lastDayOf(Task request, Instant now) {
    boolean remind =
        !request.isTarget() && request.timing().since().isBefore(LondonTime.dayOf(now));
    return remind ? request.dueBefore().map(LondonTime::lastDay) : Optional.empty();
  }

  CaseAccessProjection accessTo(String caseId) {
    return access.getOrDefault(caseId, NO_PARTIES);
  }

  /** Returns the tasks of the deadlines, and the requests. */
  List<OpenTaskItem> allTasks() {
    return Stream.concat(
            deadlines.stream().flatMap(deadline -> tasksOf(deadline.item()).stream()),
            requests.stream().map(Due::item))
        .toList();
  }

  /** Returns the tasks that a deadline applies to. */
  List<OpenTaskItem> tasksOf(DueItem deadline) {
    DueRow row = deadline.row();
    return tasks.getOrDefault(deadline.subject(), List.of()).stream()
        .filter(task -> task.review().equals(row.review().orElse(ReviewType.OF_CASE)))
        .filter(task -> task.step().equals(row.step()))
        .filter(
            task ->
                !task.kind().isForAgency() || task.owner().code().equals(row.responsibleParty()))
        .map(
            task ->
                new OpenTaskItem(
                    deadline.subject(),
                    deadline.caseReference().orElseThrow(),
                    deadline.kind(),
                    deadline.about(),
                    task))
        .toList();
  }
}
