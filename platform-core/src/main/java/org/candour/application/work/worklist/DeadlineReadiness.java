package org.candour.application.work.worklist;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.tasks.PartnershipTasks;
import org.candour.engine.tasks.Task;

/**
 * Sets a page of deadlines against the tasks of their cases. A deadline names the party in the
 * policy, so only a task says whether its step is ready, and who has it.
 */
record DeadlineReadiness(TaskQuery query, TaskRowMapper mapper) {
  private static final Task.Rank WAITS = new Task.Rank(0, true, 0);

  List<ListedTask> rows(List<DueItem> items) {
    RequestContext request = query.request();
    List<DueItem> steps = items.stream().filter(DeadlineReadiness::isStep).toList();
    Map<String, List<Task>> tasks =
        PartnershipTasks.of(request)
            .atSteps(
                steps.stream().map(DueItem::subject).distinct().toList(),
                steps.stream().map(item -> item.row().step()).collect(Collectors.toSet()));
    return items.stream()
        .map(
            item ->
                isStep(item)
                    ? row(item, tasks.getOrDefault(item.subject(), List.of()))
                    : mapper.of(item))
        .toList();
  }

  private static boolean isStep(DueItem item) {
    return item.caseReference().isPresent() && !item.row().step().equals(JournalWriter.LOOK);
  }

  private ListedTask row(DueItem item, List<Task> inCase) {
    ListedTask row = mapper.of(item);
    Task step = row.task().orElseThrow();
    List<Task> ready =
        inCase.stream()
            .filter(task -> task.review().equals(step.review()) && task.step().equals(step.step()))
            .filter(task -> !task.rank().queued())
            .toList();
    Task ranked =
        ready.isEmpty()
            ? new Task(
                step.review(),
                step.step(),
                step.kind(),
                step.owner(),
                step.name(),
                step.timing(),
                WAITS)
            : step;
    ListedTask.Details details = row.details();
    return new ListedTask(
        row.kind(),
        row.name(),
        row.reference(),
        row.about(),
        row.note(),
        row.path(),
        row.timing(),
        Optional.of(ranked),
        new ListedTask.Details(
            details.source(),
            details.initials(),
            details.ownerName(),
            details.mine() && ready.stream().anyMatch(query::isOwn),
            details.outside(),
            details.closed(),
            details.status(),
            details.vacancy()));
  }
}
