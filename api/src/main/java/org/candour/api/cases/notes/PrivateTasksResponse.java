package org.candour.api.cases.notes;

import java.time.LocalDate;
import java.util.List;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.notes.PrivateTask;

/** The caller's open private tasks across all cases. */
public record PrivateTasksResponse(List<TaskResponse> tasks) implements JsonResponse {
  public record TaskResponse(String reference, String note, String text, LocalDate by) {
    static TaskResponse of(PrivateTask privateTask) {
      return new TaskResponse(
          privateTask.reference(),
          privateTask.note().id(),
          privateTask.note().text(),
          privateTask.note().by().orElseThrow());
    }
  }

  static PrivateTasksResponse of(List<PrivateTask> tasks) {
    return new PrivateTasksResponse(tasks.stream().map(TaskResponse::of).toList());
  }
}
