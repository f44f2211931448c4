package org.candour.api.work.worklist;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.work.home.CaseTaskList;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;

/**
 * The tasks of a case, as its overview shows them. Each list has the most urgent first.
 *
 * @param listed the rows of the caller's task list; the other lists have only the procedure's tasks
 */
public record CaseTasksResponse(
    List<OwnTasksResponse.Row> listed,
    List<OpenTaskResponse> yours,
    List<OpenTaskResponse> queued,
    List<OpenTaskResponse> waitingForOthers)
    implements JsonResponse {

  public static CaseTasksResponse of(CaseTaskList own) {
    return of(own, own.view().tasks());
  }

  /** Before version 2026-12-31, only a task without a due date can be queued. */
  static CaseTasksResponse beforeDecember31(CaseTaskList own) {
    return of(own, own.view().tasks().stream().map(CaseTasksResponse::unqueuedIfDue).toList());
  }

  private static VisibleTask unqueuedIfDue(VisibleTask shown) {
    Task task = shown.task();
    return task.dueBefore().isEmpty() ? shown : new VisibleTask(task.unqueued(), shown.own());
  }

  private static CaseTasksResponse of(CaseTaskList own, List<VisibleTask> tasks) {
    CaseView view = own.view();
    Instant now = view.assessment().about();
    return new CaseTasksResponse(
        own.rows().stream().map(row -> OwnTasksResponse.Row.of(row.listed())).toList(),
        matching(view, tasks, shown -> shown.isToDo(now)),
        matching(view, tasks, shown -> shown.own() && shown.task().rank().queued()),
        matching(view, tasks, shown -> !shown.own() && shown.task().isCurrent(now)));
  }

  private static List<OpenTaskResponse> matching(
      CaseView view, List<VisibleTask> tasks, Predicate<VisibleTask> condition) {
    return tasks.stream()
        .filter(condition)
        .map(VisibleTask::task)
        .sorted(Task.mostUrgent(view.assessment().about()))
        .map(task -> OpenTaskResponse.of(view.reference(), task))
        .toList();
  }
}
