package org.candour.api.reviews.reports;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.application.Casework;

/** REST endpoint for the reports that the caller has to sign off or change. */
@Path("partnerships/{partnership}/report-tasks")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ReportTasksResource {

  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  @GET
  public ReportTasksResponse list(@PathParam("partnership") String partnership) {
    return ReportTasksResponse.of(casework.reports().tasks(callers.caller(partnership).who()));
  }
}
