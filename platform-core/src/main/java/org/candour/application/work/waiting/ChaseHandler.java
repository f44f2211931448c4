package org.candour.application.work.waiting;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.messaging.mail.ActionNotifier;
import org.candour.application.messaging.mail.CaselessTaskNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.TaskRecipients;
import org.candour.application.people.ContactEnroller;
import org.candour.application.people.PartnershipJournal;
import org.candour.domain.body.Organisation;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.tasks.QuestionTasks;
import org.candour.engine.tasks.Task;

/** Chases tasks within one transaction, so that a refusal in one case leaves nothing in another. */
final class ChaseHandler {
  private static final String TASKS = "tasks";

  private final CommandContext context;
  private final Set<String> emailed = new LinkedHashSet<>();
  private final Set<String> notEmailed = new LinkedHashSet<>();
  private final Set<PersonId> invitedAgain = new HashSet<>();

  ChaseHandler(CommandContext context) {
    this.context = context;
  }

  ChaseReceipt execute(ChaseCommand command) {
    if (!context.caller().inBusinessUnit()) {
      throw RollbackException.refused(Reason.authority("Only the business unit can chase a task."));
    }
    if (command.tasks().isEmpty() || command.tasks().size() > WaitingList.PAGE_SIZE) {
      throw RollbackException.refused(
          Reason.input(TASKS, "Select between 1 and " + WaitingList.PAGE_SIZE + " tasks."));
    }
    List<WaitingItem> items = new WaitingQuery(context.request()).withIds(command.tasks());
    if (items.size() < Set.copyOf(command.tasks()).size()) {
      throw RollbackException.refused(
          Reason.integrity(TASKS, "A task that you selected is no longer outstanding.")
              .withRemedy("Check the tasks, and try again."));
    }
    return command instanceof ChaseCommand.RecordCall call
        ? call(call, items)
        : remind((ChaseCommand.RemindOfTasks) command, items);
  }

  private static Map<String, List<WaitingItem>> byCase(List<WaitingItem> items) {
    return items.stream()
        .collect(
            Collectors.groupingBy(
                item -> item.row().reference(), TreeMap::new, Collectors.toList()));
  }

  private ChaseReceipt call(ChaseCommand.RecordCall call, List<WaitingItem> items) {
    Map<String, List<WaitingItem>> byCase = byCase(items);
    if (!said(call, "").isEmpty()) {
      throw RollbackException.refused(
          Reason.input(
                  LogEvent.TEXT,
                  "These tasks have no case, so there is no log to keep what was said.")
              .withRemedy("Remove the text to record the call and any promised date."));
    }
    if (call.said().keySet().stream()
        .anyMatch(about -> !byCase.containsKey(about) && !said(call, about).isEmpty())) {
      throw RollbackException.refused(
          Reason.input(TASKS, "You entered what was said about a case, but selected no task in it.")
              .withRemedy("Select the task, or remove the text."));
    }
    call.day().ifPresent(day -> items.forEach(item -> requireBegunBy(day, item)));
    byCase.forEach((reference, tasks) -> call(call, reference, tasks));
    return new ChaseReceipt(items.size(), List.of(), List.of());
  }

  /** An earlier call would not count as a chase, and its promise would not be shown. */
  private static void requireBegunBy(LocalDate day, WaitingItem item) {
    if (!WaitingItem.canBeChasedOn(item.row(), day)) {
      throw RollbackException.refused(
          Reason.input(
                  LogEvent.DAY,
                  "The date must be on or after "
                      + LondonTime.format(item.task().timing().since())
                      + ", when the task began.")
              .withRemedy("Add an earlier call on the case’s Log tab instead."));
    }
  }

  private static String said(ChaseCommand.RecordCall call, String reference) {
    return TextInput.strip(call.said().getOrDefault(reference, "").replace("\r\n", "\n"));
  }

  private void call(ChaseCommand.RecordCall call, String reference, List<WaitingItem> tasks) {
    if (reference.isEmpty()) {
      PartnershipJournal.append(
          context, tasks.stream().map(item -> called(item, call, Optional.empty())).toList());
      return;
    }
    RequestContext.OpenedCase opened = context.openCase(reference);
    Optional<Long> entry = Optional.of(opened.journal().entries().size() + 1L);
    String with = call.with().isBlank() ? tasks.get(0).who() : TextInput.strip(call.with());
    List<JournalEvent> events = new ArrayList<>();
    events.add(
        new LogEvent.LogEntryAdded(
            Map.of(
                LogEvent.CALL_WITH, new Value.Text(with),
                LogEvent.DAY, new Value.Moment(new OnDate(call.day().orElse(context.today()))),
                LogEvent.TEXT, new Value.Text(said(call, reference)))));
    tasks.forEach(item -> events.add(called(item, call, entry)));
    new CaseCommandHandler(context).append(opened, events);
  }

  private static JournalEvent called(
      WaitingItem item, ChaseCommand.RecordCall call, Optional<Long> entry) {
    return new LogEvent.TaskChased(
        WaitingItem.codeOf(item.row()), true, call.day(), call.promised(), entry);
  }

  /** A task whose owner cannot be emailed is not recorded as chased. */
  private ChaseReceipt remind(ChaseCommand.RemindOfTasks command, List<WaitingItem> items) {
    if (items.stream().anyMatch(WaitingItem::isOutsideReply)) {
      throw RollbackException.refused(
          Reason.input(
                  TASKS, "Candour does not email outside bodies, so no reminder has been sent.")
              .withRemedy("Contact them yourself, and record a call."));
    }
    if (items.stream().anyMatch(item -> item.task().isPaused())) {
      throw RollbackException.refused(
          Reason.integrity(
                  TASKS,
                  "A task that you selected is paused, because the family must not be approached.")
              .withRemedy("Send the reminder without that task."));
    }
    boolean sends = command.mailServer() && !SandboxId.isSandbox(context.partnership());
    List<WaitingItem> chased = new ArrayList<>();
    for (WaitingItem item : items) {
      List<String> reached = sends ? reach(item) : List.of();
      emailed.addAll(reached);
      if (reached.isEmpty()
          || item.contact().filter(contact -> !contact.hasAddress()).isPresent()) {
        notEmailed.add(item.who());
      }
      if (!sends || !reached.isEmpty()) {
        chased.add(item);
      }
    }
    if (chased.isEmpty()) {
      throw RollbackException.refused(
          Reason.integrity(
                  TASKS,
                  "There is no email address for "
                      + Sentence.and(List.copyOf(notEmailed))
                      + ", so no reminder has been sent.")
              .withRemedy("Add an address on the People page, or record a call instead."));
    }
    byCase(chased).forEach((reference, tasks) -> remind(reference, tasks, sends));
    return new ChaseReceipt(chased.size(), List.copyOf(emailed), List.copyOf(notEmailed));
  }

  private void remind(String reference, List<WaitingItem> tasks, boolean sends) {
    if (!reference.isEmpty()) {
      RequestContext.OpenedCase opened = context.openCase(reference);
      new CaseCommandHandler(context)
          .append(opened, tasks.stream().map(item -> reminder(item, opened)).toList());
      return;
    }
    long last =
        PartnershipJournal.append(context, tasks.stream().map(ChaseHandler::reminded).toList())
            .entries()
            .size();
    CaselessTaskNotifier notifier = new CaselessTaskNotifier(MailEnqueuer.of(context.request()));
    for (WaitingItem item : tasks) {
      item.contact()
          .filter(any -> sends)
          .ifPresent(contact -> notifier.enqueue(contact.person(), item.row(), last));
    }
  }

  /** Returns, questions and actions have reminders of their own, which their owners can read. */
  private static JournalEvent reminder(WaitingItem item, RequestContext.OpenedCase opened) {
    Task task = item.task();
    if (item.isAction()) {
      return new ActionPlanEvent.ActionsReminded(Set.of(task.step()));
    }
    Optional<Long> question = QuestionTasks.questionOf(task);
    if (question.isPresent()) {
      QuestionEvent.QuestionAsked asked =
          AgencyQuestion.find(opened.caseFile().journal(), opened.assessment(), question.get())
              .orElseThrow()
              .asked();
      return new QuestionEvent.QuestionChased(
          asked.review(), asked.step(), asked.agency(), question.get());
    }
    return task.kind() == Task.Kind.RETURN
        ? new AgencyEvent.AgenciesAsked(
            task.review(),
            task.step(),
            Set.of(task.owner().agency().orElseThrow()),
            Optional.empty(),
            true,
            Map.of())
        : reminded(item);
  }

  private static JournalEvent reminded(WaitingItem item) {
    return new LogEvent.TaskChased(
        WaitingItem.codeOf(item.row()),
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Names those whom a reminder will reach. A contact who is only invited is invited again. */
  private List<String> reach(WaitingItem item) {
    List<String> names =
        new ArrayList<>(recipients(item).stream().map(context.data()::nameOf).toList());
    Optional<String> agency = item.task().owner().agency();
    Optional<TaskContact> invitee = item.contact().filter(TaskContact::invited);
    if (names.isEmpty() && invitee.isPresent() && agency.isPresent()) {
      if (invitedAgain.add(invitee.get().person())) {
        new ContactEnroller(context, false).inviteAgain(agency.get(), invitee.get().person());
      }
      names.add(invitee.get().name());
    }
    agency
        .filter(any -> item.row().isFrom(ListedTask.Source.CASE))
        .flatMap(context.data().directory()::find)
        .flatMap(Organisation::mailbox)
        .ifPresent(mailbox -> names.add("the team mailbox of " + item.organisation()));
    return names;
  }

  private List<PersonId> recipients(WaitingItem item) {
    if (item.row().reference().isEmpty()) {
      return item
          .contact()
          .map(TaskContact::person)
          .filter(context.data().reachablePeople()::contains)
          .stream()
          .toList();
    }
    RequestContext.OpenedCase opened = context.openCase(item.row().reference());
    return item.isAction()
        ? new ActionNotifier(context, opened.row().id(), opened.caseFile(), opened.assessment())
            .recipients(opened.assessment().plan().action(item.task().step()).orElseThrow())
        : new TaskRecipients(context, opened.caseFile(), opened.assessment()).of(item.task());
  }
}
