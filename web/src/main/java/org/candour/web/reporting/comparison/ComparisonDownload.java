package org.candour.web.reporting.comparison;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractController;

/**
 * Downloads the comparison as a board paper. It renders no page, so it is not an MVC controller.
 */
@Path("scrutiny/paper")
@RequestScoped
public class ComparisonDownload extends AbstractController {

  @Inject ComparisonService comparisonService;

  @QueryParam("type")
  @DefaultValue("")
  String type = "";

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
    return comparisonService.paper(account(), type).orElseThrow(NotFoundException::new);
  }
}
