package org.candour.application.work.worklist;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.SubjectLabels;
import org.candour.application.cases.notes.PrivateTask;
import org.candour.application.common.duties.RecurringDutyCalculator;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.lists.ListedTask.Details;
import org.candour.application.common.lists.ListedTask.Kind;
import org.candour.application.common.lists.ListedTask.Source;
import org.candour.application.common.lists.ListedTask.Timing;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.actions.ActionItem;
import org.candour.application.common.store.actions.ActionRow;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.common.store.notes.ToDoRepository.ListedToDo;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.common.store.progress.UndatedOrder;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.actions.ImportedAction;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.Limit;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Lateness;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.TaskOwner;

/**
 * Makes a reader's rows from the tasks, deadlines and actions that the projections hold.
 *
 * @param mine the codes of the task owners that the caller acts for
 * @param vacancies resolves who is available today to do the work
 */
record TaskRowMapper(RequestContext request, Set<String> mine, DeadlineVacancies vacancies) {

  private static final Optional<String> NEEDS_ATTENTION = Optional.of("Needs attention");

  TaskRowMapper(RequestContext request, Set<String> ownerCodes) {
    this(
        request,
        ownerCodes,
        DeadlineVacancies.at(request.now(), request, request.data().appointments()));
  }

  /** Maps a task with only what its case gives, which is all that a list of one's own needs. */
  static ListedTask of(
      Task task, String reference, String subject, Caller caller, UndatedOrder order) {
    List<String> notes = new ArrayList<>();
    if (task.rank().followers() > 0) {
      notes.add("Then " + Plural.count(task.rank().followers(), "more task"));
    }
    if (task.owner()
        .agency()
        .filter(agency -> caller.agencies().size() > 1 || !caller.agencies().contains(agency))
        .isPresent()) {
      notes.add(task.owner().name());
    }

    return new ListedTask(
        Kind.WORK,
        task.label(),
        reference,
        subject,
        String.join(". ", notes),
        TaskPaths.step(caller, reference, task.review(), task.step()),
        task.kind() == Task.Kind.RECHECK
            ? Timing.of(task, order).showing(NEEDS_ATTENTION)
            : Timing.of(task, order),
        Optional.of(task),
        Details.of(Source.CASE, task.owner().label(), true));
  }

  /** Maps a dated task. */
  ListedTask of(OpenTaskItem item, boolean own) {
    Task task = item.task();
    Task.Due due = task.timing().due().orElseThrow();
    boolean recheck = task.kind() == Task.Kind.RECHECK;
    return inCase(
        task,
        item.reference(),
        item.kind(),
        item.about(),
        new Details(
            Source.CASE,
            SubjectLabels.initials(request, item.about()),
            task.owner().label(),
            own,
            Optional.empty(),
            recheck ? Optional.empty() : closed(due),
            recheck ? NEEDS_ATTENTION : late(due, step(task.step(), due.rule())),
            vacancies.partnership().vacancyMessage(task.owner().code())));
  }

  /** Maps a deadline, which may belong to no case. */
  ListedTask of(DueItem item) {
    return item.caseReference()
        .map(reference -> deadline(item, reference))
        .orElseGet(() -> recurring(item.row(), vacancies.of(item)));
  }

  private ListedTask deadline(DueItem item, String reference) {
    DueRow row = item.row();
    Task.Due due = dateOf(row);
    boolean recheck = row.step().equals(JournalWriter.LOOK);
    Optional<Step> step = step(row.step(), row.rule());
    String owner = recheck ? "The business unit" : ownerName(row, step);
    Task task =
        new Task(
            row.review().orElse(ReviewType.OF_CASE),
            row.step(),
            recheck ? Task.Kind.RECHECK : Task.Kind.DO,
            new TaskOwner(row.responsibleParty(), owner),
            recheck
                ? CaseTasks.recheckName(!due.target())
                : step.map(Step::taskName).orElse(row.step()),
            Task.Timing.of(due),
            Task.Rank.FIRST);
    return inCase(
        task,
        reference,
        item.kind(),
        item.about(),
        new Details(
            Source.DEADLINE,
            SubjectLabels.initials(request, item.about()),
            owner,
            isMine(row),
            Optional.empty(),
            recheck ? Optional.empty() : closed(due),
            recheck ? NEEDS_ATTENTION : late(due, step),
            vacancies.of(item)));
  }

  private String ownerName(DueRow row, Optional<Step> step) {
    return agencyName(row.responsibleParty())
        .or(
            () ->
                Owner.FamilyContact.withCode(row.responsibleParty())
                    .or(() -> step.map(Step::owner))
                    .map(Owner::name))
        .orElse("");
  }

  private ListedTask inCase(
      Task task, String reference, String kind, CaseSubject about, Details details) {
    ListedTask row =
        of(
            task,
            reference,
            SubjectLabels.ofTask(request, reference, kind, about),
            request.caller(),
            UndatedOrder.byNeed(request.now()));
    return new ListedTask(
        row.kind(),
        row.name(),
        reference,
        row.about(),
        row.note(),
        row.path(),
        row.timing(),
        row.task(),
        details);
  }

  /** Maps a recurring meeting or duty, which may or may not belong to a body. */
  private ListedTask recurring(DueRow row, Optional<String> vacancy) {
    Optional<RecurringDuty> duty =
        newestFirst()
            .flatMap(f -> Optional.ofNullable(f.duties().get(row.step())).stream())
            .findFirst();
    String body =
        row.step().equals(RecurringDutyCalculator.MEETING)
            ? row.responsibleParty().substring(row.responsibleParty().indexOf(':') + 1)
            : duty.flatMap(RecurringDuty::body).orElse(BodyFile.NO_BODY);
    String bodyName = request.bodyName(body);
    String name = duty.map(RecurringDuty::taskName).orElse("Book a meeting of the " + bodyName);
    String owner = duty.map(found -> found.owner().name()).orElse(bodyName);
    Task.Due due = dateOf(row);

    return new ListedTask(
        Kind.WORK,
        name,
        "",
        body.equals(BodyFile.NO_BODY) ? request.framework().name() : bodyName,
        "",
        duty.map(found -> TaskPaths.of("duties", found.id()))
            .orElseGet(() -> TaskPaths.of("groups", body)),
        Timing.of(due, request.now()),
        Optional.of(
            Task.duty(
                "",
                row.step(),
                name,
                new TaskOwner(row.responsibleParty(), owner),
                Task.Timing.of(due))),
        new Details(
            Source.RECURRING,
            "",
            owner,
            isOwnRecurring(row),
            Optional.of(new ListRows.Outside(body, duty.map(RecurringDuty::id))),
            closed(due),
            late(due, Optional.empty()),
            vacancy));
  }

  /** Maps an action. One that has been reported is the business unit's to review. */
  static ListedTask of(ActionItem item, String text, CaseSubject about, RequestContext request) {
    ActionRow action = item.row();
    boolean waits = action.state().waits();
    boolean own = waits ? request.caller().inBusinessUnit() : item.assignedToCaller();
    String name = waits && own ? "Review the update: " + text : text;
    TaskOwner owner =
        waits
            ? TaskOwner.BUSINESS_UNIT
            : new TaskOwner(
                "agency:" + action.agency(),
                request.framework().register().agencyName(action.agency()));
    Task.Due due = Task.Due.endOf(action.by());
    Optional<String> status = Optional.of(action.state().displayText()).filter(any -> waits);
    // Mine and Team go by the member of the unit that it names, not by their agency.
    TaskOwner doer =
        action
            .person()
            .filter(
                person ->
                    !waits
                        && request.caller().inBusinessUnit()
                        && request.authority().businessUnitMembers().contains(person))
            .map(person -> new TaskOwner(TaskOwner.codeOf(person), request.data().nameOf(person)))
            .orElse(owner);

    return new ListedTask(
        Kind.WORK,
        name,
        item.reference(),
        SubjectLabels.of(request, about),
        "",
        TaskPaths.of("cases", item.reference(), "actions", ActionView.number(action.action())),
        Timing.of(due, request.now()).showing(status),
        Optional.of(
            Task.duty(ReviewType.OF_CASE, action.action(), name, doer, Task.Timing.of(due))),
        new Details(
            Source.ACTION,
            SubjectLabels.initials(request, about),
            own ? "Action from a review" : owner.label(),
            own,
            Optional.empty(),
            Optional.empty(),
            status,
            Optional.empty()));
  }

  /** Maps a to-do from a case's log. */
  static ListedTask of(ListedToDo toDo, String text, RequestContext request) {
    String id = Long.toString(toDo.row().sequence());
    String reference = toDo.inCase().reference();
    Task.Due due = Task.Due.endOf(toDo.row().dueOn());
    TaskOwner owner =
        toDo.row()
            .owner()
            .map(person -> new TaskOwner(TaskOwner.codeOf(person), request.data().nameOf(person)))
            .orElse(TaskOwner.BUSINESS_UNIT);
    return new ListedTask(
        Kind.WORK,
        text,
        reference,
        SubjectLabels.of(request, toDo.inCase().about()),
        "",
        TaskPaths.of("cases", reference) + "/log#to-do-" + id,
        Timing.of(due, request.now()),
        Optional.of(Task.duty(ReviewType.OF_CASE, id, text, owner, Task.Timing.of(due))),
        Details.of(Source.TO_DO, "To-do", true));
  }

  /** Maps a task that the caller set for themselves. */
  static ListedTask of(PrivateTask reminder, RequestContext request) {
    String name = reminder.note().name();
    Task.Due due = Task.Due.endOf(reminder.note().by().orElseThrow());
    TaskOwner owner = new TaskOwner(TaskOwner.codeOf(request.person()), "you");

    return new ListedTask(
        Kind.WORK,
        name,
        reminder.reference(),
        SubjectLabels.of(request, reminder.about()),
        "",
        TaskPaths.of("cases", reminder.reference()) + "/log#note-" + reminder.note().id(),
        Timing.of(due, request.now()),
        Optional.of(
            Task.duty(ReviewType.OF_CASE, reminder.note().id(), name, owner, Task.Timing.of(due))),
        Details.of(Source.REMINDER, "Your own task", true));
  }

  private static Task.Due dateOf(DueRow row) {
    return new Task.Due(row.dueAt(), row.state().equals(DueRow.AIM), row.rule());
  }

  private Optional<String> closed(Task.Due due) {
    return request.data().calendar().closed(LondonTime.lastDay(due.before()));
  }

  /**
   * A group's recurring duty is its chair's task. The business unit books its meetings, and stands
   * in if it has no single chair. Neither applies until it has members and has met.
   */
  boolean isOwnRecurring(DueRow row) {
    String party = row.responsibleParty();
    boolean ofGroup = party.startsWith("body:");
    if (row.state().equals(DueRow.DORMANT)
        || (ofGroup && vacancies.partnership().vacancyMessage(party).isPresent())) {
      return false;
    }
    Optional<PersonId> chair =
        ofGroup && !row.step().equals(RecurringDutyCalculator.MEETING)
            ? vacancies.partnership().soleChair(party.substring("body:".length()))
            : Optional.empty();
    return chair
        .map(request.person()::equals)
        .orElseGet(() -> mine.contains(TaskOwner.codeFor(party)));
  }

  /** Whether a recurring duty is live, and is owed by none of these members of the unit. */
  boolean isOthersRecurring(DueRow row, Set<PersonId> members) {
    String party = row.responsibleParty();
    if (row.state().equals(DueRow.DORMANT) || row.step().equals(RecurringDutyCalculator.MEETING)) {
      return false;
    }
    return party.startsWith("body:")
        ? vacancies
            .partnership()
            .soleChair(party.substring("body:".length()))
            .filter(chair -> !members.contains(chair))
            .isPresent()
        : !mine.contains(TaskOwner.codeFor(party));
  }

  /** Maps an imported action, which has no case. */
  static ListedTask of(PastReview review, PastItem action, RequestContext request) {
    String agency = action.progress().agency();
    TaskOwner owner =
        new TaskOwner(
            "agency:" + agency, new ImportedAction(request.caller(), review, action).owner());
    Task.Timing timing =
        new Task.Timing(
            review.imported(), Optional.empty(), action.progress().due().map(Task.Due::endOf));
    Task task = Task.duty(review.id(), action.id(), action.text(), owner, timing);
    return new ListedTask(
        Kind.WORK,
        action.text(),
        "",
        review.reference().isEmpty() ? "Imported history" : review.reference(),
        "",
        TaskPaths.of("history", review.id()) + "#item-" + action.id(),
        Timing.of(task, UndatedOrder.byNeed(request.now())),
        Optional.of(task),
        Details.of(Source.IMPORTED_ACTION, owner.label(), false));
  }

  private boolean isMine(DueRow row) {
    boolean neverAnswers =
        request.caller().canSeeAccessLog() && row.responsibleParty().startsWith("agency:");
    return !neverAnswers && mine.contains(TaskOwner.codeFor(row.responsibleParty()));
  }

  /** Describes the lateness in the unit of the missed time limit. */
  private Optional<String> late(Task.Due due, Optional<Step> step) {
    Optional<Limit> unit =
        step.stream()
            .flatMap(definition -> definition.limits().stream())
            .filter(limit -> limit.rule().id().value().equals(due.rule()))
            .findFirst()
            .flatMap(limit -> Lateness.unit(limit.shape()));
    return new Lateness(unit, due.before(), request.data().calendar())
        .at(new AtInstant(request.now()))
        .map(by -> Lateness.label(Optional.of(by), due.target()));
  }

  private Stream<Framework> newestFirst() {
    List<Framework> all = new ArrayList<>(request.data().history().versions());
    Collections.reverse(all);
    return all.stream();
  }

  private Optional<String> agencyName(String owes) {
    return owes.startsWith("agency:")
        ? Optional.of(request.framework().register().agencyName(owes.substring("agency:".length())))
        : Optional.empty();
  }

  /**
   * Finds the step with this id and time limit rule in the newest framework version already in
   * force that has it.
   */
  private Optional<Step> step(String id, String rule) {
    LocalDate today = request.today();
    List<Framework> untilNow =
        newestFirst().filter(framework -> !framework.inForceFrom().isAfter(today)).toList();
    for (Framework framework : untilNow) {
      for (ReviewType type : framework.pathways()) {
        Optional<Step> step =
            type.step(id)
                .filter(s -> s.limits().stream().anyMatch(l -> l.rule().id().value().equals(rule)));
        if (step.isPresent()) {
          return step;
        }
      }
    }
    return Optional.empty();
  }
}
