package org.candour.web.reporting.comparison;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/** Downloads a partnership's figures for a year as a spreadsheet. */
@Path("p/{partnership}/spreadsheets/figures")
public class FiguresDownload extends AbstractComparisonController {

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response figures() {
    return DownloadResponses.workbook(ofThisPartnership().toSpreadsheet(chosenMeasure()));
  }
}
