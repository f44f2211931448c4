package org.candour.api.reviews.documents;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.store.progress.OpenTaskItem;
import org.candour.engine.tasks.Task;

/** The drafts that the caller has to comment on, or whose comments they have to answer. */
public record CommentTasksResponse(List<TaskResponse> tasks) implements JsonResponse {
  /** One draft. */
  public record TaskResponse(
      String reference,
      String review,
      String document,
      String name,
      Kind kind,
      Optional<LocalDate> closes) {}

  /** What the caller has to do. */
  public enum Kind {
    COMMENT,
    ANSWER_COMMENTS
  }

  static CommentTasksResponse of(List<OpenTaskItem> items) {
    return new CommentTasksResponse(
        items.stream().map(item -> response(item.reference(), item.task())).toList());
  }

  private static TaskResponse response(String reference, Task task) {
    return new TaskResponse(
        reference,
        task.review(),
        task.step(),
        task.name(),
        task.kind() == Task.Kind.COMMENT ? Kind.COMMENT : Kind.ANSWER_COMMENTS,
        task.lastDay());
  }
}
