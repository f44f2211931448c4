package org.candour.api.work.worklist;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.ApiVersionFallbacks;

/** REST endpoint for the tasks of one case. */
@Path("partnerships/{partnership}/cases/{reference}/tasks")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class CaseTasksResource extends AbstractResource {
  @GET
  public CaseTasksResponse list() {
    return ApiVersionFallbacks.predatesDecember31(header(ApiVersionFallbacks.HEADER))
        ? CaseTasksResponse.beforeDecember31(openCase())
        : CaseTasksResponse.of(openCase());
  }
}
