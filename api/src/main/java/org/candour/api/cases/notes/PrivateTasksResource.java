package org.candour.api.cases.notes;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.cases.notes.NoteService;

/** REST endpoint for the caller's private tasks across all cases. */
@Path("partnerships/{partnership}/tasks")
public class PrivateTasksResource extends AbstractResource {
  @Inject NoteService noteService;

  /** Lists open tasks, soonest first. */
  @GET
  public PrivateTasksResponse tasks() {
    return PrivateTasksResponse.of(noteService.tasks(caller().user()));
  }
}
