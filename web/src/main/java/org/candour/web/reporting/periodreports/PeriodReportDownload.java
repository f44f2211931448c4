package org.candour.web.reporting.periodreports;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractController;

/** Downloads a report on a period. It renders no page, so it is not an MVC controller. */
@Path("p/{partnership}/reports/{register}/{period}/download")
@RequestScoped
public class PeriodReportDownload extends AbstractController {

  @Inject PeriodReportService periodReportService;

  @PathParam("register")
  String type = "";

  @PathParam("period")
  String period = "";

  @GET
  @Path("word")
  @Heavy
  public Response word() {
    return DownloadResponses.word(paper());
  }

  @GET
  @Path("pdf")
  @Heavy
  public Response pdf() {
    return DownloadResponses.pdf(paper());
  }

  private GeneratedPaper paper() {
    return periodReportService
        .paper(user(), new ReportKey(type, period))
        .orElseThrow(NotFoundException::new);
  }
}
