package org.candour.application.work.home;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListRows.WorkFilter.Due;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.HomeListRepository.HomeList;
import org.candour.application.work.home.ListedTask.Timing;
import org.candour.application.work.worklist.ListService;
import org.candour.application.work.worklist.OwnWork;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.application.work.worklist.WorkListQueries;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.ProtectionTask;

/** The one list of a person's tasks, earliest due first. */
final class OwnTaskQuery {
  /** The most overdue work that the home page shows. */
  private static final int MAX_PRESSING = 50;

  /** The most checks of protections that it adds. */
  private static final int MAX_CHECKS = 5;

  private final Instant now;
  private final boolean checksProtections;
  private final OwnWork dated;
  private final TaskQuery inCases;
  private final ReturnApprovalTasks returns;

  /** The tasks that arise outside the procedure. They are few, so all are read. */
  private final List<ListedTask> others;

  OwnTaskQuery(HomeQuery home, ReferenceDataCache cache, boolean mailServer) {
    RequestContext request = home.request();
    now = request.now();
    boolean inBusinessUnit = request.caller().inBusinessUnit();
    checksProtections = inBusinessUnit && home.withRows().contains(HomeList.PROTECTION_CHECKS);
    dated = new OwnWork(request, home.to(), home.recurring());
    inCases = new TaskQuery(request, home.to());
    returns =
        ReturnApprovalTasks.of(
            request,
            home.withRows().contains(HomeList.RETURN_APPROVALS)
                ? ReturnService.pendingApprovals(request)
                : List.of());
    others =
        Stream.of(
                inBusinessUnit ? new ChaseTasks(inCases).all() : Stream.<ListedTask>empty(),
                new IncomingTasks(request, home.to(), home.withRows()).all(),
                returns.additional(),
                new AdministrationTasks(request, cache, home.withRows(), mailServer).all())
            .flatMap(Function.identity())
            .toList();
  }

  /** Returns all that are overdue or due today, then others up to {@code size} rows in all. */
  ListRows.Page<ListedTask> pressing(int size) {
    ListRows.Page<ListRows.WorkRow> first = dated.pressing(size, MAX_PRESSING);
    ListRows.Page<ListRows.OpenTask> undated = undated(size - first.rows().size());
    List<ListedTask> tasks = merge(sharingRows(), first.rows(), undated.rows());
    Instant tonight = LondonTime.endOf(LondonTime.dayOf(now));
    int shown =
        (int)
            Math.max(
                size, tasks.stream().filter(task -> !task.sortsAt(now).isAfter(tonight)).count());
    List<ListedTask> rows = new ArrayList<>(slice(tasks, 1, shown));
    if (checksProtections) {
      protectionChecks().filter(check -> !rows.contains(check)).forEach(rows::add);
    }
    return new ListRows.Page<>(
        rows,
        1,
        Math.max(shown, rows.size()),
        others.size() + first.total() + undated.total(),
        first.more() || undated.more());
  }

  /**
   * These have no due date, so that they are never late work, but must not wait behind the rest.
   */
  private Stream<ListedTask> protectionChecks() {
    return inCases.atStep("", ProtectionTask.STEP, MAX_CHECKS).stream().map(returns::list);
  }

  ListRows.Page<ListedTask> page(Due due, int number) {
    int upToPage = (int) Math.min(Integer.MAX_VALUE, (long) number * DueItem.PAGE);
    ListRows.Page<ListRows.WorkRow> first = dated.first(due, upToPage);
    ListRows.Page<ListRows.OpenTask> undated =
        due == Due.ALL
            ? undated(upToPage - first.rows().size())
            : ListRows.Page.of(List.of(), 1, upToPage);
    return new ListRows.Page<>(
        slice(merge(others(due), first.rows(), undated.rows()), number, DueItem.PAGE),
        number,
        DueItem.PAGE,
        others(due).size() + first.total() + undated.total(),
        first.more() || undated.more());
  }

  TaskCounts counts() {
    ListRows.Page<ListRows.OpenTask> undated = undated(0);
    long withDate = dated.count(Due.ALL);
    return new TaskCounts(
        others.size() + Math.min(withDate, ListRows.COUNT_CAP) + undated.total(),
        withDate > ListRows.COUNT_CAP || undated.more(),
        others(Due.OVERDUE).size() + dated.count(Due.OVERDUE),
        others(Due.WEEK).size() + dated.count(Due.WEEK),
        Stream.concat(
                dated.nextDue().stream(),
                others.stream().flatMap(task -> task.timing().dueBefore().stream()))
            .filter(now::isBefore)
            .min(Comparator.naturalOrder())
            .map(LondonTime::lastDay));
  }

  private ListRows.Page<ListRows.OpenTask> undated(int wanted) {
    return inCases.undated(true, Math.max(0, Math.min(wanted, ListService.MAX_UNDATED)));
  }

  private List<ListedTask> others(Due due) {
    return others.stream()
        .filter(
            task ->
                switch (due) {
                  case ALL -> true;
                  case OVERDUE -> task.timing().overdue();
                  case WEEK ->
                      !task.timing().overdue()
                          && task.sortsAt(now).isBefore(now.plus(WorkListQueries.SOON));
                })
        .toList();
  }

  private List<ListedTask> sharingRows() {
    List<ListedTask> rows = new ArrayList<>();
    others.stream()
        .collect(Collectors.groupingBy(ListedTask::kind, LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (kind, tasks) ->
                kind.sharedName(tasks.size())
                    .ifPresentOrElse(
                        name ->
                            rows.add(
                                new ListedTask(kind, name, "", TaskPaths.ALL_TASKS, oldest(tasks))),
                        () -> rows.addAll(tasks)));
    return rows;
  }

  private static Timing oldest(List<ListedTask> tasks) {
    return tasks.stream()
        .map(ListedTask::timing)
        .min(Comparator.comparing(timing -> timing.since().orElse(LocalDate.MAX)))
        .orElseThrow();
  }

  private List<ListedTask> merge(
      List<ListedTask> outside, List<ListRows.WorkRow> withDate, List<ListRows.OpenTask> undated) {
    return Stream.of(
            outside.stream(),
            withDate.stream().map(returns::list),
            undated.stream().map(returns::list))
        .flatMap(Function.identity())
        .sorted(Comparator.comparing(task -> task.sortsAt(now)))
        .toList();
  }

  /** Within a page, overdue work comes before a target that passed earlier. */
  private static List<ListedTask> slice(List<ListedTask> tasks, int number, int size) {
    return ListRows.Page.of(tasks, number, size).rows().stream()
        .sorted(Comparator.comparing(task -> !task.timing().overdue()))
        .toList();
  }
}
