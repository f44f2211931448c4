package org.candour.api.work.worklist;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.ApiVersionFallbacks;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.work.home.CaseTaskList;
import org.candour.application.work.home.HomeService;

/** REST endpoint for the tasks of one case. */
@Path("partnerships/{partnership}/cases/{reference}/tasks")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class CaseTasksResource extends AbstractResource {
  @Inject HomeService homeService;

  @GET
  public CaseTasksResponse list(@PathParam("reference") String reference) {
    CaseTaskList tasks =
        homeService.inCase(user(), reference).orElseThrow(ProblemException::notFound);
    return ApiVersionFallbacks.predatesDecember31(header(ApiVersionFallbacks.HEADER))
        ? CaseTasksResponse.beforeDecember31(tasks)
        : CaseTasksResponse.of(tasks);
  }
}
