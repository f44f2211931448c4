package org.candour.api.cases.notes;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.time.LocalDate;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.notes.NoteService;
import org.candour.application.cases.notes.PrivateTask;

/** REST endpoint for the caller's private tasks across all cases. */
@Path("partnerships/{partnership}/tasks")
public class PrivateTasksResource extends AbstractResource {
  @Inject NoteService noteService;

  /** Lists open tasks, soonest first. */
  @GET
  public PrivateTasksResponse tasks() {
    return PrivateTasksResponse.of(noteService.tasks(caller().user()));
  }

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
}
