package org.candour.application.work.home;

import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.HomeListRepository.HomeList;
import org.candour.application.common.store.notes.OwnTaskItem;
import org.candour.application.work.worklist.IncomingTasks;
import org.candour.application.work.worklist.ReturnApprovalTasks;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.KnownEntry;

/**
 * The rows of a person's task list that belong to one case, most urgent first.
 *
 * <p>The home page reads its rows from projections. These are built by the same code from the open
 * case, so that a page of the case need not read it twice.
 */
public record CaseTaskList(CaseView view, List<Row> rows) {

  /**
   * A row of the list.
   *
   * @param task empty unless it is the reader's own task in the procedure
   */
  public record Row(ListedTask listed, Optional<Task> task) {
    /** Whether the other row is this work, though its date or wording may have moved on. */
    public boolean isSameAs(Row other) {
      if (task.isPresent() && other.task.isPresent()) {
        return task.get().isSameWorkAs(other.task.get())
            && task.get().code().equals(other.task.get().code());
      }
      return listed.path().equals(other.listed.path()) && listed.name().equals(other.listed.name());
    }
  }

  /** Returns the rows that follow from the case's procedure alone. */
  public static CaseTaskList of(CaseView view) {
    return of(view, new ReturnApprovalTasks(List.of(), List.of()), Stream.empty());
  }

  /** Returns all the rows. A reader who has yet to make their declarations has none. */
  public static CaseTaskList read(
      RequestContext request, RequestContext.OpenedCase opened, List<OwnTaskItem> ownTasks) {
    CaseView view = CaseService.currentView(request, opened);
    if (!view.toDeclare().isEmpty()) {
      return new CaseTaskList(view, List.of());
    }
    ReturnApprovalTasks returns =
        ReturnApprovalTasks.of(
            request,
            mayAwaitApproval(opened, view) ? ReturnService.pendingApprovals(request) : List.of());
    Stream<ListedTask> others =
        Stream.of(
                TaskQuery.personalIn(request, opened, ownTasks),
                returns.additional(),
                IncomingTasks.latePapersOf(request, view, opened.caseFile().journal()),
                IncomingTasks.inCases(request, incomingLists(opened, view)))
            .flatMap(Function.identity());
    return of(view, returns, others.filter(task -> task.reference().equals(view.reference())));
  }

  private static CaseTaskList of(
      CaseView view, ReturnApprovalTasks returns, Stream<ListedTask> others) {
    Instant now = view.assessment().about();
    List<ListedTask> procedure = TaskQuery.inCase(view);
    Stream<Row> own = procedure.stream().map(row -> new Row(returns.list(row), row.task()));
    Stream<Row> rest =
        others
            .sorted(Comparator.comparing(task -> task.sortsAt(now)))
            .map(task -> new Row(task, Optional.empty()));

    // The sort is stable, so work that is not pressing stays in the order of the procedure.
    return new CaseTaskList(
        view,
        Stream.concat(own, rest)
            .sorted(
                Comparator.comparing(
                        (Row row) ->
                            row.task().filter(task -> task.canWaitForInputs(now)).isPresent())
                    .thenComparing(Row::listed, ListedTask.mostPressing(now)))
            .toList());
  }

  private static boolean mayAwaitApproval(RequestContext.OpenedCase opened, CaseView view) {
    return AgencyReturn.in(opened.assessment()).stream()
        .anyMatch(
            owed ->
                owed.duty().agreedFirst()
                    && owed.status().isOwed()
                    && view.caller().agencies().contains(owed.agency()));
  }

  /** Returns the lists in which the case can have a row. Most cases are in none. */
  private static Set<HomeList> incomingLists(RequestContext.OpenedCase opened, CaseView view) {
    Set<HomeList> lists = EnumSet.noneOf(HomeList.class);
    if (view.accessManagement().waiting() > 0) {
      lists.add(HomeList.ACCESS_REQUESTS);
    }
    if (opened.caseFile().journal().known().stream().anyMatch(KnownEntry::awaitsConfirmation)) {
      lists.add(HomeList.MEETING_RECORDS);
    }
    return lists;
  }
}
