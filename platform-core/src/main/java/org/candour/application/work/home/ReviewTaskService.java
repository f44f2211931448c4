package org.candour.application.work.home;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.domain.journal.CommentEvent;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.tasks.Task;

/** Lists the reviews, drafts and reports on which a person has work. */
public record ReviewTaskService(QueryRunner queries) {
  /**
   * Returns the reviews to which the user is appointed, newest case first. Empty if they have no
   * role in the partnership.
   */
  public Optional<List<AssignedReview>> assignedTo(TenantUser user) {
    return queries.read(user, AssignedReview::all);
  }

  /**
   * Returns the attached drafts that the user has to comment on, and those with comments to answer.
   */
  public List<OpenTaskItem> commentTasks(TenantUser user) {
    return queries.read(user, ReviewTaskService::commentTasks).orElse(List.of());
  }

  private static List<OpenTaskItem> commentTasks(RequestContext request) {
    return TaskQuery.of(request).personal(Task.Kind.COMMENT, Task.Kind.ANSWER_COMMENTS).stream()
        .filter(item -> !item.task().step().equals(CommentEvent.REPORT))
        .toList();
  }

  /** What a task on a report or publication asks for. */
  public enum ReportDuty {
    SIGN_OFF,
    MAKE_CHANGES,
    CONFIRM_PUBLICATION,
    CHANGE_PUBLICATION,
    PUBLISH,
    WRITE_SECTION
  }

  /**
   * Returns the user's tasks on reports and publications in case order, with what each asks for.
   */
  public Map<OpenTaskItem, ReportDuty> reportTasks(TenantUser user) {
    return queries.read(user, ReviewTaskService::reportTasks).orElse(Map.of());
  }

  private static Map<OpenTaskItem, ReportDuty> reportTasks(RequestContext request) {
    Map<OpenTaskItem, ReportDuty> tasks = new LinkedHashMap<>();
    TaskQuery.of(request)
        .personal(
            Task.Kind.SIGN_OFF_REPORT,
            Task.Kind.CHANGE_REPORT,
            Task.Kind.RELEASE,
            Task.Kind.WRITE_SECTION)
        .stream()
        .filter(
            item ->
                item.task().kind() == Task.Kind.WRITE_SECTION
                    || request.reads(item.caseId(), item.task().review()))
        .forEach(item -> tasks.put(item, dutyOf(item, request)));
    return tasks;
  }

  private static ReportDuty dutyOf(OpenTaskItem item, RequestContext request) {
    Task task = item.task();
    return switch (task.kind()) {
      case SIGN_OFF_REPORT -> ReportDuty.SIGN_OFF;
      case CHANGE_REPORT -> ReportDuty.MAKE_CHANGES;
      case WRITE_SECTION -> ReportDuty.WRITE_SECTION;
      default -> ofRelease(task, request.load(item.caseId()));
    };
  }

  private static ReportDuty ofRelease(Task task, LoadedCase loaded) {
    return switch (ReleaseStatus.of(task.review(), task.step(), loaded.caseFile().journal())
        .stage()) {
      case CONFIRMED -> ReportDuty.PUBLISH;
      case CHANGES_REQUESTED -> ReportDuty.CHANGE_PUBLICATION;
      default -> ReportDuty.CONFIRM_PUBLICATION;
    };
  }
}
