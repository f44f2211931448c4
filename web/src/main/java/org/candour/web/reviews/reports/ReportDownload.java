package org.candour.web.reviews.reports;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.reviews.reports.ReportService;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractController;

/** Downloads a review's report. It renders no page, so it is not an MVC controller. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/report/download")
@RequestScoped
public class ReportDownload extends AbstractController {

  @Inject ReportService reportService;

  @PathParam("review")
  String review = "";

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
    return reportService.paper(user(), reference, review).orElseThrow(NotFoundException::new);
  }
}
