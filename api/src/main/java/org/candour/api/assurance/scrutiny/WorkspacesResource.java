package org.candour.api.assurance.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.Casework;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;

/** REST endpoint for the work of a scrutineer in all their partnerships. */
@Path("scrutiny/workspaces")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class WorkspacesResource {

  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  @GET
  public WorkspaceResponse.All list() {
    List<ScrutinyWorkspace> workspaces = casework.scrutinyAudits().workspaces(callers.person());
    if (workspaces.isEmpty()) {
      throw ProblemException.notFound();
    }
    return new WorkspaceResponse.All(workspaces.stream().map(WorkspaceResponse::of).toList());
  }
}
