package org.candour.api.reviews.reports;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reviews.reports.ReportTask;

/** The reports that the caller has to sign off or change. */
public record ReportTasksResponse(List<TaskResponse> tasks) implements JsonResponse {

  /** One report. */
  public record TaskResponse(
      String reference,
      String review,
      String name,
      ReportTask.Kind kind,
      Optional<LocalDate> dueDate) {}

  static ReportTasksResponse of(List<ReportTask> tasks) {
    return new ReportTasksResponse(
        tasks.stream()
            .map(
                task ->
                    new TaskResponse(
                        task.reference(), task.review(), task.name(), task.kind(), task.dueDate()))
            .toList());
  }
}
