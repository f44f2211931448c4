package org.candour.api.reporting.board;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.Casework;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the partnership overview, its board paper and the review log. */
@Path("partnerships/{partnership}/overview")
@RequestScoped
public class BoardOverviewResource {

  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  @GET
  @Produces(MediaType.APPLICATION_JSON)
  public BoardOverviewResponse read(@QueryParam("year") @Nullable String year) {
    return BoardOverviewResponse.of(
        casework
            .boardOverview()
            .view(callers.tenantUser(partnership), Optional.ofNullable(year))
            .orElseThrow(ProblemException::notFound));
  }

  @GET
  @Path("word")
  @Produces(MediaType.WILDCARD)
  @Heavy
  public Response word(
      @QueryParam("year") @Nullable String year, @QueryParam("purpose") @Nullable String purpose) {
    return DownloadResponses.word(paper(year, purpose));
  }

  @GET
  @Path("pdf")
  @Produces(MediaType.WILDCARD)
  @Heavy
  public Response pdf(
      @QueryParam("year") @Nullable String year, @QueryParam("purpose") @Nullable String purpose) {
    return DownloadResponses.pdf(paper(year, purpose));
  }

  @GET
  @Path("reviews")
  @Produces(MediaType.APPLICATION_JSON)
  public ReviewLogResponse log(@QueryParam("year") @Nullable String year) {
    return ReviewLogResponse.of(requireLog(year));
  }

  @GET
  @Path("reviews/spreadsheet")
  @RateLimited(RateLimit.EXPORT)
  public Response spreadsheet(@QueryParam("year") @Nullable String year) {
    return DownloadResponses.workbook(requireLog(year).spreadsheet());
  }

  private ReviewLog requireLog(@Nullable String year) {
    return casework
        .boardOverview()
        .log(callers.tenantUser(partnership), Optional.ofNullable(year))
        .orElseThrow(ProblemException::notFound);
  }

  /** Any purpose gets the safer version, so that a misspelt one discloses nothing. */
  private GeneratedPaper paper(@Nullable String year, @Nullable String purpose) {
    return casework
        .boardOverview()
        .paper(callers.tenantUser(partnership), Optional.ofNullable(year), purpose != null)
        .orElseThrow(ProblemException::notFound);
  }
}
