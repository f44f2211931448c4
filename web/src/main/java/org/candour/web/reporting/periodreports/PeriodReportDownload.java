package org.candour.web.reporting.periodreports;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.PageCallerResolver;

/** Downloads a report on a period. It renders no page, so it is not an MVC controller. */
@Path("p/{partnership}/reports/{register}/{period}/download")
@RequestScoped
public class PeriodReportDownload {

  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("register")
  String type = "";

  @PathParam("period")
  String period = "";

  @GET
  @Path("word")
  @Heavy
  public Response word(@Context SecurityContext security) {
    return DownloadResponses.word(paper(security));
  }

  @GET
  @Path("pdf")
  @Heavy
  public Response pdf(@Context SecurityContext security) {
    return DownloadResponses.pdf(paper(security));
  }

  private GeneratedPaper paper(SecurityContext security) {
    return casework
        .periodReports()
        .paper(PageCallerResolver.tenantUser(partnership, security), new ReportKey(type, period))
        .orElseThrow(NotFoundException::new);
  }
}
