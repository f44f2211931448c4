package org.candour.application.work.home;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.returns.PendingReturnApproval;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.RequestContext;
import org.candour.application.work.home.ListedTask.Kind;
import org.candour.application.work.home.ListedTask.Timing;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.domain.rule.Sentence;
import org.candour.engine.tasks.Task;

/**
 * The returns that are with the caller for approval or changes. One that the caller also owes takes
 * the place of the task to send it, and keeps its due date.
 *
 * @param owed the caller's tasks to send a return
 */
record ReturnApprovalTasks(
    Caller caller, List<PendingReturnApproval> pending, List<ListRows.OpenTask> owed) {
  static ReturnApprovalTasks of(RequestContext request, List<PendingReturnApproval> pending) {
    return new ReturnApprovalTasks(
        request.caller(),
        pending,
        pending.isEmpty() ? List.of() : TaskQuery.of(request).ofKinds(Task.Kind.RETURN));
  }

  /** Returns those that take the place of no other task. */
  Stream<ListedTask> additional() {
    return pending.stream()
        .filter(approval -> approval.needsViewer() && replaced(approval).isEmpty())
        .map(approval -> task(approval, "", "", Timing.arrived(approval.since())));
  }

  ListedTask list(ListRows.WorkRow row) {
    ListedTask listed = ListedTask.of(row, caller);
    return row.task()
        .map(
            task ->
                inPlaceOf(
                    listed, task.review().orElse(""), task.step(), row.responsiblePartyName()))
        .orElse(listed);
  }

  ListedTask list(ListRows.OpenTask row) {
    return inPlaceOf(
        ListedTask.of(row, caller),
        row.task().review(),
        row.task().step(),
        row.task().owner().name());
  }

  private ListedTask inPlaceOf(ListedTask listed, String review, String step, String owner) {
    return pending.stream()
        .filter(
            approval ->
                approval
                    .at()
                    .equals(
                        new ReturnLocator(
                            listed.reference(), review, step, approval.at().agency())))
        .filter(
            approval ->
                replaced(approval).filter(task -> task.owner().name().equals(owner)).isPresent())
        .findFirst()
        .map(approval -> task(approval, listed.about(), listed.note(), listed.timing()))
        .orElse(listed);
  }

  private Optional<Task> replaced(PendingReturnApproval approval) {
    return owed.stream()
        .filter(
            row ->
                approval
                    .at()
                    .equals(
                        new ReturnLocator(
                            row.reference(),
                            row.task().review(),
                            row.task().step(),
                            row.task().owner().agency().orElse(""))))
        .map(ListRows.OpenTask::task)
        .findFirst();
  }

  private static ListedTask task(
      PendingReturnApproval approval, String about, String note, Timing timing) {
    ReturnLocator at = approval.at();
    return new ListedTask(
        Kind.RETURN_APPROVAL,
        Sentence.capitalise(approval.status()),
        at.reference(),
        about,
        note,
        TaskPaths.of(
            "cases",
            at.reference(),
            "reviews",
            at.review(),
            "steps",
            at.step(),
            "return",
            at.agency()),
        timing);
  }
}
