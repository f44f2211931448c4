package org.candour.api.cases.notes;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.application.Casework;

/** REST endpoint for the caller's private tasks across all cases. */
@Path("partnerships/{partnership}/tasks")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class PrivateTasksResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  /** Lists open tasks, soonest first. */
  @GET
  public PrivateTasksResponse tasks(@PathParam("partnership") String partnership) {
    return PrivateTasksResponse.of(casework.notes().tasks(callers.caller(partnership).who()));
  }
}
