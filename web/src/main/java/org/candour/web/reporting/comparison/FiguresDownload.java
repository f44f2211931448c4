package org.candour.web.reporting.comparison;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;

/**
 * Downloads a partnership's figures for a year as a spreadsheet. It renders no page, so it is not
 * an MVC controller.
 */
@Path("p/{partnership}/spreadsheets/figures")
@RequestScoped
public class FiguresDownload extends AbstractController {
  @Inject ComparisonService comparisonService;

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response figures(@Context UriInfo uri) {
    return comparisonService
        .compare(caller().user(), ComparisonFilter.choice(uri))
        .map(comparison -> comparison.toSpreadsheet(ComparisonFilter.measure(uri)))
        .map(DownloadResponses::workbook)
        .orElseThrow(NotFoundException::new);
  }
}
