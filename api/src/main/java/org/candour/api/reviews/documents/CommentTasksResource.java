package org.candour.api.reviews.documents;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.application.Casework;

/** REST endpoint for the caller's tasks on drafts. */
@Path("partnerships/{partnership}/comment-tasks")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class CommentTasksResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  @GET
  public CommentTasksResponse list(@PathParam("partnership") String partnership) {
    return CommentTasksResponse.of(casework.documents().tasks(callers.caller(partnership).who()));
  }
}
