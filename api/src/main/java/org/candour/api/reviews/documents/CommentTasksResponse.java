package org.candour.api.reviews.documents;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.engine.documents.CommentTask;

/** The drafts that the caller has to comment on, or whose comments they have to answer. */
public record CommentTasksResponse(List<TaskResponse> tasks) implements JsonResponse {
  /** One draft. */
  public record TaskResponse(
      String reference,
      String review,
      String document,
      String name,
      CommentTask.Kind kind,
      Optional<LocalDate> closes) {}

  static CommentTasksResponse of(List<CommentTask> tasks) {
    return new CommentTasksResponse(
        tasks.stream()
            .map(
                task ->
                    new TaskResponse(
                        task.reference(),
                        task.review(),
                        task.document(),
                        task.name(),
                        task.kind(),
                        task.closes()))
            .toList());
  }
}
