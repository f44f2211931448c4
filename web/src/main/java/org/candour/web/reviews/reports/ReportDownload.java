package org.candour.web.reviews.reports;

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
import org.candour.document.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.PageCallerResolver;

/** Downloads a review's report. It renders no page, so it is not an MVC controller. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/report/download")
@RequestScoped
public class ReportDownload {

  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("review")
  String review = "";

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
        .reports()
        .paper(PageCallerResolver.tenantUser(partnership, security), reference, review)
        .orElseThrow(NotFoundException::new);
  }
}
