package org.candour.api.work.worklist;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.lists.ListedTask;
import org.candour.engine.tasks.Task;

/**
 * A task that can be done now.
 *
 * @param review absent for a duty of the case itself
 * @param step the id of its step or, for a task on a document, of that document
 * @param owes the code of its owner
 */
public record OpenTaskResponse(
    String reference,
    Optional<String> review,
    String step,
    String name,
    String owes,
    Optional<Instant> dueBefore,
    Optional<Boolean> target,
    LocalDate waitingSince) {

  static OpenTaskResponse of(String reference, Task task) {
    return new OpenTaskResponse(
        reference,
        JsonResponse.nonEmpty(task.review()),
        task.step(),
        task.label(),
        task.owner().code(),
        task.dueBefore(),
        Optional.of(true).filter(any -> task.isTarget()),
        task.timing().since());
  }

  static List<OpenTaskResponse> all(List<ListedTask> tasks) {
    return tasks.stream().map(task -> of(task.reference(), task.task().orElseThrow())).toList();
  }
}
