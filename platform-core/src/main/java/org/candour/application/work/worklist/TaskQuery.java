package org.candour.application.work.worklist;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.SubjectLabels;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.cases.notes.PrivateTask;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.common.lists.ListRows.Page;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Officer;
import org.candour.application.common.request.Officers;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.DueDateRepository;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.HomeListRepository.HomeList;
import org.candour.application.common.store.actions.ActionItem;
import org.candour.application.common.store.notes.OwnTaskItem;
import org.candour.application.common.store.notes.ToDoRepository.ListedToDo;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.application.common.store.progress.UndatedOrder;
import org.candour.application.meetings.DueDuty;
import org.candour.application.reviews.actions.AssignedActionQuery;
import org.candour.application.work.log.OwnToDos;
import org.candour.application.work.worklist.MergedTasks.Pending;
import org.candour.application.work.worklist.MergedTasks.Stored;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.tasks.ProtectionTask;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;

/**
 * Lists tasks across the cases that the caller can open. Every list of a reader's tasks starts
 * here, and this class alone says which sources it has. {@link PartnershipTasks} is the part that
 * needs no reader.
 *
 * @param scope the result of {@link WorkListQueries#owingScope}
 */
public record TaskQuery(RequestContext request, AccessScope scope) {

  /** The most tasks of one kind that are read. */
  private static final int MAX_OF_KIND = 100;

  /** The most overdue work that the home page shows. */
  private static final int MAX_PRESSING = 50;

  /** The most checks of protections that it adds. */
  private static final int MAX_CHECKS = 5;

  /** The working days after today that count as this week's. */
  private static final int WORKING_DAYS_AHEAD = 4;

  /** The kinds of task that have a date of their own, and so are no step's deadline. */
  private static final List<Task.Kind> DATED_APART =
      Stream.of(Task.Kind.values())
          .filter(kind -> !kind.isStep() && kind != Task.Kind.RECHECK && kind != Task.Kind.RELEASE)
          .toList();

  /**
   * What a person's whole list needs besides the request.
   *
   * @param recurring every recurring deadline
   * @param withRows the lists that are worth reading
   * @param mailServer whether emails are sent, so that a missing address is a task
   */
  public record Sources(
      List<DueRow> recurring,
      Set<HomeList> withRows,
      ReferenceDataCache cache,
      boolean mailServer) {}

  public static TaskQuery of(RequestContext request) {
    return new TaskQuery(request, new WorkListQueries(request).owingScope());
  }

  /** The same for a page of several lists, which checks once for conflicts of interest. */
  public static TaskQuery checked(RequestContext request) {
    WorkListQueries lists = new WorkListQueries(request);
    return new TaskQuery(request, lists.checkedForExclusions(lists.owingScope()));
  }

  /** Returns everything that the caller has to do, whoever leads its case. */
  public MergedTasks own(Sources sources) {
    return merged(
        sources.recurring(),
        shortLists(sources, new OwnToDos(request).all(), AssignedActionQuery::all));
  }

  /**
   * Returns the business unit's tasks, for a caller who is in it.
   *
   * @param setUp the tasks to find someone for work that has no one
   */
  public TeamTasks team(Sources sources, List<ListedTask> setUp) {
    return new TeamTasks(
        this,
        sources,
        shortLists(
                sources,
                new OwnToDos(request).everyones(),
                actions -> actions.withColleagues(new Officers(request).colleagues()))
            .with(setUp));
  }

  /** The rows of the lists that are read whole, and how to complete those that are shown. */
  record ShortLists(List<Pending> rows, Function<List<Pending>, List<ListedTask>> wording) {
    ShortLists with(List<ListedTask> more) {
      return new ShortLists(
          Stream.concat(rows.stream(), more.stream().map(Pending::of)).toList(), wording);
    }

    ShortLists only(Predicate<ListedTask> wanted) {
      return new ShortLists(
          rows.stream().filter(each -> wanted.test(each.row())).toList(), wording);
    }
  }

  private ShortLists shortLists(
      Sources sources,
      List<ListedToDo> toDos,
      Function<AssignedActionQuery, List<ActionItem>> whichActions) {

    ReturnApprovalTasks returns =
        ReturnApprovalTasks.of(
            request,
            sources.withRows().contains(HomeList.RETURN_APPROVALS)
                ? ReturnService.pendingApprovals(request)
                : List.of());
    Stream<ListedTask> requests =
        Stream.of(
                new IncomingTasks(request, scope, sources.withRows()).all(),
                returns.additional(),
                new AdministrationTasks(
                        request, sources.cache(), sources.withRows(), sources.mailServer())
                    .all())
            .flatMap(Function.identity());
    AssignedActionQuery actions = new AssignedActionQuery(request, scope);

    return new ShortLists(
        Stream.concat(requests.map(Pending::of), withReminders(whichActions.apply(actions), toDos))
            .toList(),
        rows -> worded(rows, actions).stream().map(returns::list).toList());
  }

  MergedTasks merged(List<DueRow> recurring, ShortLists few) {
    return new MergedTasks(
        request, new OwnDated(this, recurring), few.rows(), this::mostNeeded, few.wording());
  }

  /** Returns the start of {@link #own} for the home page: at least {@code size} rows. */
  public Page<ListedTask> pressing(Sources sources, int size) {
    return pressing(own(sources), sources, size);
  }

  Page<ListedTask> pressing(MergedTasks all, Sources sources, int size) {
    Page<ListedTask> first =
        all.pressing(new OwnDated(this, sources.recurring()).pressing(size), size, MAX_PRESSING);
    if (!request.caller().inBusinessUnit()
        || !sources.withRows().contains(HomeList.PROTECTION_CHECKS)) {
      return first;
    }

    // These have no due date, so that they are never late work, but must not wait behind the rest.
    List<ListedTask> rows = new ArrayList<>(first.rows());
    atStep("", ProtectionTask.STEP, MAX_CHECKS).stream()
        .filter(check -> !rows.contains(check))
        .forEach(rows::add);
    return new Page<>(rows, 1, Math.max(first.size(), rows.size()), first.total(), first.more());
  }

  /** Returns the caller's dated tasks in cases, recurring tasks, actions and reminders. */
  public MergedTasks ownDated(List<DueRow> recurring) {
    AssignedActionQuery actions = new AssignedActionQuery(request, scope);
    return dated(new OwnDated(this, recurring), withReminders(actions.all()), actions);
  }

  /** Returns the caller's dated work, or else all that they may see of everyone's. */
  MergedTasks dated(boolean own) {
    if (own) {
      return ownDated(DueDuty.rows(request));
    }
    TaskRowMapper mapper = mapper();
    Stream<Pending> datedApart =
        Stream.concat(datedApart(), withUnitTargets())
            .filter(item -> maySee(item.task()))
            .map(item -> Pending.of(mapper.of(item, isOwn(item.task()))));
    AssignedActionQuery actions = new AssignedActionQuery(request, scope);
    Stored deadlines =
        deadlines(
            request.caller().inBusinessUnit()
                ? new DeadlineReadiness(this, mapper)::rows
                : this::asStored);
    return dated(deadlines, Stream.concat(datedApart, withReminders(actions.everyones())), actions);
  }

  private MergedTasks dated(Stored stored, Stream<Pending> few, AssignedActionQuery actions) {
    return new MergedTasks(
        request, stored, few.toList(), MergedTasks.NO_UNDATED, rows -> worded(rows, actions));
  }

  /**
   * Returns the caller's dated tasks in cases and recurring tasks, or else every deadline that they
   * may see, including those of steps that cannot start yet.
   */
  Stored stored(boolean own) {
    return own ? new OwnDated(this, DueDuty.rows(request)) : deadlines(this::asStored);
  }

  private List<ListedTask> asStored(List<DueItem> items) {
    return items.stream().map(mapper()::of).toList();
  }

  private Stored deadlines(Function<List<DueItem>, List<ListedTask>> mapping) {
    AccessScope narrowed =
        request
            .listings()
            .narrow(
                scope.owing(new WorkListQueries(request).callerOwnerCodes()),
                maximum -> request.tx().dueDates().cases(request.partnership(), maximum));
    return new Deadlines(request, narrowed.including(DueDuty.journals(request)), mapping);
  }

  /**
   * Returns what people outside the business unit owe.
   *
   * @param recurring every recurring deadline
   */
  public OthersTasks others(List<DueRow> recurring) {
    return new OthersTasks(this, recurring);
  }

  /** Returns the last of the five working days that begin today. */
  public LocalDate endOfWeek() {
    WorkingCalendar calendar = request.data().calendar();
    return calendar.after(calendar.onOrAfter(request.today()), WORKING_DAYS_AHEAD);
  }

  /** Returns the national deadlines in the next five working days, whoever owes them. */
  public List<ListedTask> nationalThisWeek() {
    return new NationalDeadlines(this, new Deadlines(request, scope, this::asStored))
        .until(endOfWeek());
  }

  /** Returns the ids of the national rules that set a time limit, in any version of the policy. */
  Set<String> nationalRules() {
    return request.data().history().versions().stream()
        .flatMap(framework -> framework.pathways().stream())
        .flatMap(type -> type.steps().stream())
        .flatMap(step -> step.limits().stream())
        .filter(limit -> limit.rule().national())
        .map(limit -> limit.rule().id().value())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns up to {@code maximum} tasks without a due date, oldest case first, with a capped total.
   */
  public Page<ListedTask> undated(boolean own, int maximum) {
    return page(
        repository().undated(request.partnership(), scope, own, request.now(), maximum), maximum);
  }

  /**
   * Returns the tasks whose only date is the business unit's target, as far as the caller may see.
   */
  List<ListedTask> targeted() {
    return rows(withUnitTargets().filter(item -> maySee(item.task())).toList());
  }

  private Page<ListedTask> mostNeeded(int maximum) {
    return maximum == 0
        ? undated(true, 0)
        : page(repository().mostNeeded(request.partnership(), scope, order(), maximum), maximum);
  }

  /** Returns the caller's tasks of these kinds, soonest first. */
  public List<ListedTask> ofKinds(Task.Kind... kinds) {
    return rows(items(kinds));
  }

  /** Returns everyone's tasks for one step of a review type, or of the case if that is empty. */
  public List<ListedTask> atStep(String reviewType, String step, int maximum) {
    return rows(repository().atStep(request.partnership(), scope, reviewType, step, maximum));
  }

  /** Returns the work of these owners, with at most {@code maximum} rows from each source. */
  public List<TaskRepository.Owed> owedBy(Set<String> owners, int maximum) {
    return repository()
        .owedBy(request.partnership(), Optional.of(scope), owners, request.now(), maximum);
  }

  /** Counts the overdue returns in the reviews that the caller reads in full, up to a maximum. */
  public long countOverdueReturns(long maximum) {
    return repository().countOverdueReturns(request.partnership(), scope, request.now(), maximum);
  }

  List<DueItem> deadlinesOf(Set<String> owners) {
    return request
        .tx()
        .dueDates()
        .next(request.partnership(), scope, DueFilter.all().owedBy(owners), 0, Integer.MAX_VALUE);
  }

  /** Returns the earliest deadline that the caller may see in each of these cases, by case id. */
  Map<String, Instant> earliest(DueFilter dates, List<String> caseIds) {
    return request.tx().dueDates().earliest(request.partnership(), scope, dates, caseIds);
  }

  /** Returns those of these tasks that are the caller's, unless Mine leaves them to a colleague. */
  public Set<OpenTaskItem> mineAmong(List<OpenTaskItem> items, ReferenceDataCache cache) {
    List<OpenTaskItem> own = items.stream().filter(item -> isOwn(item.task())).toList();
    if (own.isEmpty() || !request.caller().inBusinessUnit()) {
      return Set.copyOf(own);
    }
    List<ListedTask> rows = rows(own);
    Map<ListedTask, Officer> officers =
        new TeamTasks(
                this,
                new Sources(List.of(), Set.of(), cache, false),
                new ShortLists(List.of(), any -> List.of()))
            .officersOf(
                rows,
                new Officers(request)
                    .leadsOf(
                        own.stream().map(OpenTaskItem::reference).collect(Collectors.toSet())));
    return IntStream.range(0, own.size())
        .filter(
            index ->
                Optional.ofNullable(officers.get(rows.get(index)))
                    .map(officer -> officer.sharesWorkWith(request.person()))
                    .orElse(true))
        .mapToObj(own::get)
        .collect(Collectors.toSet());
  }

  /** Returns the rows of {@link #own} that follow from an open case's procedure. */
  public static List<ListedTask> inCase(CaseView view) {
    Instant now = view.assessment().about();
    Function<Task, ListedTask> row =
        task ->
            TaskRowMapper.of(task, view.reference(), "", view.caller(), UndatedOrder.byNeed(now));
    return view.tasks().stream()
        .filter(shown -> shown.isToDo(now))
        .map(VisibleTask::task)
        .sorted(Task.mostUrgent(now))
        .map(row)
        .toList();
  }

  /** Returns the caller's actions, to-dos and reminders in a case that they have opened. */
  public static Stream<ListedTask> personalIn(
      RequestContext request, RequestContext.OpenedCase opened, List<OwnTaskItem> ownTasks) {
    return Stream.concat(
        new AssignedActionQuery(request)
            .in(opened).entrySet().stream()
                .map(
                    action ->
                        TaskRowMapper.of(
                            action.getKey(),
                            action.getValue().what(),
                            opened.row().about(),
                            request)),
        Stream.concat(
            new OwnToDos(request)
                .in(opened).entrySet().stream()
                    .map(toDo -> TaskRowMapper.of(toDo.getKey(), toDo.getValue(), request)),
            ownTasks.stream().map(task -> TaskRowMapper.of(PrivateTask.of(task), request))));
  }

  private Stream<Pending> withReminders(List<ActionItem> actions) {
    return withReminders(actions, new OwnToDos(request).all());
  }

  private Stream<Pending> withReminders(List<ActionItem> actions, List<ListedToDo> toDos) {
    return Stream.of(
            actions.stream()
                .map(
                    item ->
                        new Pending(
                            TaskRowMapper.of(item, "An action", CaseSubject.unknown(), request),
                            Optional.of(item),
                            Optional.empty())),
            toDos.stream()
                .map(
                    toDo ->
                        new Pending(
                            TaskRowMapper.of(toDo, "A to-do", request),
                            Optional.empty(),
                            Optional.of(toDo))),
            NoteService.tasks(request).stream()
                .map(task -> Pending.of(TaskRowMapper.of(task, request))))
        .flatMap(Function.identity());
  }

  /** Other people's tasks are listed only for those who have access to every case. */
  private Stream<OpenTaskItem> datedApart() {
    return scope.everyCase()
        ? repository()
            .everyonesDated(request.partnership(), scope, DATED_APART, request.now(), MAX_OF_KIND)
            .stream()
        : items(DATED_APART.toArray(Task.Kind[]::new)).stream()
            .filter(item -> item.task().dueBefore().isPresent());
  }

  /** The business unit's target is no step's deadline either, and follows the same rule. */
  private Stream<OpenTaskItem> withUnitTargets() {
    return repository()
        .withUnitTargets(request.partnership(), scope, request.now(), MAX_OF_KIND)
        .stream()
        .filter(item -> scope.everyCase() || isOwn(item.task()));
  }

  private List<ListedTask> worded(List<Pending> rows, AssignedActionQuery actions) {
    Map<ActionItem, ListedTask> worded = new HashMap<>();
    actions
        .summarise(rows.stream().flatMap(row -> row.action().stream()).toList())
        .forEach(
            (item, summary) ->
                worded.put(item, TaskRowMapper.of(item, summary.what(), summary.about(), request)));
    Map<ListedToDo, String> toDos =
        new OwnToDos(request).texts(rows.stream().flatMap(row -> row.toDo().stream()).toList());
    return rows.stream()
        .map(
            row ->
                row.action()
                    .map(worded::get)
                    .or(
                        () ->
                            row.toDo()
                                .map(
                                    toDo ->
                                        TaskRowMapper.of(
                                            toDo, toDos.getOrDefault(toDo, ""), request)))
                    .orElse(row.row()))
        .toList();
  }

  /**
   * Returns those of the caller's tasks of these kinds that were given to them by name, in case
   * order.
   */
  public List<OpenTaskItem> personal(Task.Kind... kinds) {
    return items(kinds).stream()
        .filter(
            item -> item.task().owner().is(request.person()) && request.hasAccess(item.caseId()))
        .sorted(
            Comparator.comparing(OpenTaskItem::caseId)
                .thenComparingInt(item -> item.task().rank().position()))
        .toList();
  }

  /** Returns the ids of the cases in which the caller has such a task, oldest first. */
  public List<String> casesWith(Task.Kind... kinds) {
    return items(kinds).stream().map(OpenTaskItem::caseId).distinct().sorted().toList();
  }

  /** Returns whether a task that was read with its case is the caller's. */
  public boolean isOwn(Task task) {
    return scope.responsibleParty().contains(task.owner().code())
        && !(scope.everyCase() && task.kind().isForAgency());
  }

  /** Returns whether the caller may know of a task in a review that they read. */
  boolean maySee(Task task) {
    return request.caller().inBusinessUnit() || VisibleTask.isCommonKnowledge(task) || isOwn(task);
  }

  private List<OpenTaskItem> items(Task.Kind... kinds) {
    return repository()
        .ofKinds(request.partnership(), scope, List.of(kinds), request.now(), MAX_OF_KIND);
  }

  private TaskRepository repository() {
    return request.repository(TaskRepository.class);
  }

  private TaskRowMapper mapper() {
    return new TaskRowMapper(request, scope.responsibleParty());
  }

  private UndatedOrder order() {
    return UndatedOrder.at(request.now(), request.data().calendar());
  }

  private Page<ListedTask> page(TaskRepository.Found found, int maximum) {
    return new Page<>(
        rows(found.first().stream().filter(item -> maySee(item.task())).toList()),
        1,
        maximum,
        Math.min(found.total(), TaskRepository.COUNT_CAP),
        found.total() > TaskRepository.COUNT_CAP);
  }

  List<ListedTask> rows(List<OpenTaskItem> items) {
    return items.stream()
        .map(
            item ->
                TaskRowMapper.of(
                    item.task(),
                    item.reference(),
                    SubjectLabels.ofTask(request, item.reference(), item.kind(), item.about()),
                    request.caller(),
                    order()))
        .toList();
  }

  private record Deadlines(
      RequestContext request, AccessScope scope, Function<List<DueItem>, List<ListedTask>> mapping)
      implements Stored {

    @Override
    public List<ListedTask> rows(DueFilter dates, long skip, int maximum) {
      return mapping.apply(
          request.tx().dueDates().next(request.partnership(), scope, dates, skip, maximum));
    }

    @Override
    public long count(DueFilter dates, long maximum) {
      DueDateRepository deadlines = request.tx().dueDates();
      return maximum == Long.MAX_VALUE
          ? deadlines.count(request.partnership(), scope, dates)
          : deadlines.countUpTo(request.partnership(), scope, dates, maximum);
    }
  }

  /** The caller's dated tasks in cases, with their recurring duties that are nearly due. */
  private static final class OwnDated implements Stored {
    private final TaskQuery query;
    private final RequestContext request;
    private final TaskRowMapper mapper;
    private final List<DueRow> recurring;

    OwnDated(TaskQuery query, List<DueRow> everyRecurring) {
      this.query = query;
      request = query.request();
      mapper = query.mapper();
      recurring =
          everyRecurring.stream()
              .filter(row -> row.dueAt().isBefore(request.now().plus(DueRow.NOTICE)))
              .filter(mapper::isOwnRecurring)
              .toList();
    }

    @Override
    public List<ListedTask> rows(DueFilter dates, long skip, int maximum) {
      int upTo = (int) Math.min(Integer.MAX_VALUE, skip + maximum);
      TaskRepository.Found found =
          query
              .repository()
              .dated(request.partnership(), query.scope(), dates, request.now(), upTo);
      return merged(found, dates).skip(skip).limit(maximum).toList();
    }

    @Override
    public long count(DueFilter dates, long maximum) {
      return Math.min(
          maximum,
          recurring.stream().filter(dates::matches).count()
              + query
                  .repository()
                  .countDated(request.partnership(), query.scope(), dates, request.now(), maximum));
    }

    /**
     * Returns those that are due by the end of today, and at least {@code size}, with a capped
     * total.
     */
    Page<ListedTask> pressing(int size) {
      Instant after = LondonTime.endOf(request.today()).plusSeconds(1);
      TaskRepository.Found found =
          query
              .repository()
              .pressing(
                  request.partnership(), query.scope(), after, request.now(), size, MAX_PRESSING);
      return new Page<>(
          merged(found, DueFilter.all()).toList(),
          1,
          size,
          Math.min(found.total(), TaskRepository.COUNT_CAP) + recurring.size(),
          found.total() > TaskRepository.COUNT_CAP);
    }

    private Stream<ListedTask> merged(TaskRepository.Found found, DueFilter dates) {
      return Stream.concat(
              found.first().stream().map(item -> mapper.of(item, true)),
              recurring.stream()
                  .filter(dates::matches)
                  .map(row -> mapper.of(new DueItem("", Optional.empty(), row))))
          .sorted(Comparator.comparing(ListedTask::dueBefore));
    }
  }
}
