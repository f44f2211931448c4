package org.candour.web.reporting.board;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.PageCallerResolver;
import org.jspecify.annotations.Nullable;

/**
 * Downloads the overview and the review log. It renders no page, so it is not an MVC controller.
 */
@Path("p/{partnership}/overview/download")
@RequestScoped
public class BoardPaperDownload {

  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  @GET
  @Path("word")
  @Heavy
  public Response word(
      @QueryParam("year") @Nullable String year,
      @QueryParam("purpose") @Nullable String purpose,
      @Context SecurityContext security) {
    return DownloadResponses.word(paper(year, purpose, security));
  }

  @GET
  @Path("pdf")
  @Heavy
  public Response pdf(
      @QueryParam("year") @Nullable String year,
      @QueryParam("purpose") @Nullable String purpose,
      @Context SecurityContext security) {
    return DownloadResponses.pdf(paper(year, purpose, security));
  }

  @GET
  @Path("reviews")
  @RateLimited(RateLimit.EXPORT)
  public Response log(
      @QueryParam("year") @Nullable String year, @Context SecurityContext security) {
    return DownloadResponses.workbook(
        casework
            .boardOverview()
            .log(PageCallerResolver.tenantUser(partnership, security), Optional.ofNullable(year))
            .orElseThrow(NotFoundException::new)
            .spreadsheet());
  }

  private GeneratedPaper paper(
      @Nullable String year, @Nullable String purpose, SecurityContext security) {
    return casework
        .boardOverview()
        .paper(
            PageCallerResolver.tenantUser(partnership, security),
            Optional.ofNullable(year),
            purpose != null)
        .orElseThrow(NotFoundException::new);
  }
}
