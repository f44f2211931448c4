package org.candour.web.reporting.board;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.jspecify.annotations.Nullable;

/** Downloads the overview and the review log. */
@Path("p/{partnership}/overview/download")
public class BoardPaperDownload extends AbstractController {

  @Inject BoardOverviewService boardOverviewService;

  @GET
  @Path("word")
  @RateLimited(RateLimit.EXPORT)
  public Response word(
      @QueryParam("year") @Nullable String year, @QueryParam("purpose") @Nullable String purpose) {
    return DownloadResponses.word(paper(year, purpose));
  }

  @GET
  @Path("pdf")
  @RateLimited(RateLimit.EXPORT)
  public Response pdf(
      @QueryParam("year") @Nullable String year, @QueryParam("purpose") @Nullable String purpose) {
    return DownloadResponses.pdf(paper(year, purpose));
  }

  @GET
  @Path("reviews")
  @RateLimited(RateLimit.EXPORT)
  public Response log(@QueryParam("year") @Nullable String year) {
    return DownloadResponses.workbook(
        found(boardOverviewService.log(user(), Optional.ofNullable(year))).spreadsheet());
  }

  private GeneratedPaper paper(@Nullable String year, @Nullable String purpose) {
    return found(boardOverviewService.paper(user(), Optional.ofNullable(year), purpose != null));
  }
}
