package org.candour.api.reviews.reports;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.reviews.reports.ReportService;

/** REST endpoint for the reports that the caller has to sign off or change. */
@Path("partnerships/{partnership}/report-tasks")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ReportTasksResource extends AbstractResource {

  @Inject ReportService reportService;

  @GET
  public ReportTasksResponse list() {
    return ReportTasksResponse.of(reportService.tasks(caller().user()));
  }
}
