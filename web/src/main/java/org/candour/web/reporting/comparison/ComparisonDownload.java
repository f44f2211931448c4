package org.candour.web.reporting.comparison;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/** Downloads the comparison as a paper or spreadsheet. */
@Path("scrutiny/paper")
public class ComparisonDownload extends AbstractComparisonController {

  @GET
  @Path("word")
  @RateLimited(RateLimit.COMPARISON)
  public Response word() {
    return DownloadResponses.word(ofAllPartnerships().toPaper());
  }

  @GET
  @Path("pdf")
  @RateLimited(RateLimit.COMPARISON)
  public Response pdf() {
    return DownloadResponses.pdf(ofAllPartnerships().toPaper());
  }

  @GET
  @Path("spreadsheet")
  @RateLimited(RateLimit.COMPARISON)
  public Response spreadsheet() {
    return DownloadResponses.workbook(ofAllPartnerships().toSpreadsheet(chosenMeasure()));
  }
}
