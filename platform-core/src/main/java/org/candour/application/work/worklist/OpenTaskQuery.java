package org.candour.application.work.worklist;

import java.util.List;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.application.common.store.progress.ProgressRepository;

/** Lists open tasks that the deadline projection cannot: undated ones, and approvals. */
public record OpenTaskQuery(RequestContext request, AccessScope to) {

  /** Returns up to {@code maximum} tasks without a due date, oldest case first. */
  public List<ListRows.OpenTask> undated(boolean own, int maximum) {
    return rows(repository().undatedTasks(request.partnership(), to, own, maximum));
  }

  /** Returns up to {@code maximum} of the caller's endorsements and individual decisions. */
  public List<ListRows.OpenTask> approvals(int maximum) {
    return rows(repository().approvals(request.partnership(), to, maximum));
  }

  /** Returns the open tasks for one step of a review type. */
  public List<ListRows.OpenTask> atStep(String reviewType, String step, int maximum) {
    return rows(repository().tasksAtStep(request.partnership(), to, reviewType, step, maximum));
  }

  private ProgressRepository repository() {
    return request.tx().repository(ProgressRepository.class);
  }

  private List<ListRows.OpenTask> rows(List<OpenTaskItem> items) {
    return items.stream()
        .map(
            item ->
                new ListRows.OpenTask(
                    item.reference(),
                    SubjectLabels.of(request, item.about()),
                    item.row(),
                    agencyName(item.row().responsibleParty())))
        .toList();
  }

  private String agencyName(String owes) {
    return owes.startsWith("agency:")
        ? request.caller().framework().register().agencyName(owes.substring("agency:".length()))
        : "";
  }
}
