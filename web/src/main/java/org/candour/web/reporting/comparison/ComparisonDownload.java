package org.candour.web.reporting.comparison;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractController;

/**
 * Downloads the comparison as a paper or spreadsheet. It renders no page, so it is not an MVC
 * controller.
 */
@Path("scrutiny/paper")
@RequestScoped
public class ComparisonDownload extends AbstractController {

  @Inject ComparisonService comparisonService;

  @GET
  @Path("word")
  @Heavy
  public Response word(@Context UriInfo uri) {
    return DownloadResponses.word(comparison(uri).toPaper());
  }

  @GET
  @Path("pdf")
  @Heavy
  public Response pdf(@Context UriInfo uri) {
    return DownloadResponses.pdf(comparison(uri).toPaper());
  }

  @GET
  @Path("spreadsheet")
  @Heavy
  public Response spreadsheet(@Context UriInfo uri) {
    return DownloadResponses.workbook(comparison(uri).toSpreadsheet(ComparisonFilter.measure(uri)));
  }

  private Comparison comparison(UriInfo uri) {
    return comparisonService
        .compare(account(), ComparisonFilter.choice(uri))
        .orElseThrow(NotFoundException::new);
  }
}
