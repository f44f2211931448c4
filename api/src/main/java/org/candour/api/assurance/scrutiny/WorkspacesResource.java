package org.candour.api.assurance.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;

/** REST endpoint for the work of a scrutineer in all their partnerships. */
@Path("scrutiny/workspaces")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class WorkspacesResource extends AbstractResource {

  @Inject ScrutinyAuditService scrutinyAuditService;

  @GET
  public WorkspaceResponse.All list() {
    List<ScrutinyWorkspace> workspaces = scrutinyAuditService.workspaces(account());
    if (workspaces.isEmpty()) {
      throw ProblemException.notFound();
    }
    return new WorkspaceResponse.All(workspaces.stream().map(WorkspaceResponse::of).toList());
  }
}
