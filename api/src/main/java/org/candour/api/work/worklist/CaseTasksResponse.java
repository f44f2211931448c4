package org.candour.api.work.worklist;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;

/** The tasks of a case, as its overview shows them. Each list has the most urgent first. */
public record CaseTasksResponse(
    List<OpenTaskResponse> yours,
    List<OpenTaskResponse> queued,
    List<OpenTaskResponse> waitingForOthers)
    implements JsonResponse {

  public static CaseTasksResponse of(CaseView view) {
    return of(view, view.tasks());
  }

  /** Before version 2026-12-31, only a task without a due date can be queued. */
  static CaseTasksResponse beforeDecember31(CaseView view) {
    return of(view, view.tasks().stream().map(CaseTasksResponse::unqueuedIfDue).toList());
  }

  private static VisibleTask unqueuedIfDue(VisibleTask shown) {
    Task task = shown.task();
    return task.dueBefore().isEmpty() ? shown : new VisibleTask(task.unqueued(), shown.own());
  }

  private static CaseTasksResponse of(CaseView view, List<VisibleTask> tasks) {
    Instant now = view.assessment().about();
    return new CaseTasksResponse(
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
