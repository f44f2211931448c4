package org.candour.api.reporting.board;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.problem.ProblemException;
import org.candour.api.common.problem.Problems;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the partnership overview, its board paper and the review log. */
@Path("partnerships/{partnership}/overview")
public class BoardOverviewResource extends AbstractResource {

  @Inject BoardOverviewService boardOverviewService;

  @GET
  @Path("late")
  public LateListResponse late() {
    return LateListResponse.of(found(boardOverviewService.late(user())));
  }

  @GET
  public BoardOverviewResponse read(@QueryParam("year") @Nullable String year) {
    return BoardOverviewResponse.of(
        found(boardOverviewService.view(user(), Optional.ofNullable(year))));
  }

  @GET
  @Path("word")
  @Produces(MediaType.WILDCARD)
  @RateLimited(RateLimit.EXPORT)
  public Response word(
      @QueryParam("year") @Nullable String year, @QueryParam("purpose") @Nullable String purpose) {
    return DownloadResponses.word(paper(year, purpose));
  }

  @GET
  @Path("pdf")
  @Produces(MediaType.WILDCARD)
  @RateLimited(RateLimit.EXPORT)
  public Response pdf(
      @QueryParam("year") @Nullable String year, @QueryParam("purpose") @Nullable String purpose) {
    return DownloadResponses.pdf(paper(year, purpose));
  }

  @POST
  @Path("paper")
  @Consumes(MediaType.APPLICATION_JSON)
  @Produces(MediaType.WILDCARD)
  @RateLimited(RateLimit.EXPORT)
  public Response withChairText(JsonRequest json) {
    TenantUser user = caller().user();
    String text = json.optionalNarrative(BoardOverviewService.CHAIR_TEXT).orElse("");
    boolean word = json.flag("word");
    json.validate();
    Outcome<GeneratedPaper> outcome = boardOverviewService.paperWith(user, text);
    if (outcome instanceof Outcome.Done<GeneratedPaper> done) {
      return word ? DownloadResponses.word(done.result()) : DownloadResponses.pdf(done.result());
    }
    if (outcome instanceof Outcome.Refused<GeneratedPaper> refused) {
      return Problems.toResponse(Problems.refused(refused.reasons())).build();
    }
    throw ProblemException.notFound();
  }

  @GET
  @Path("reviews")
  public ReviewLogResponse log(@QueryParam("year") @Nullable String year) {
    return ReviewLogResponse.of(requireLog(year));
  }

  @GET
  @Path("reviews/spreadsheet")
  @RateLimited(RateLimit.EXPORT)
  @Produces(MediaType.WILDCARD)
  public Response spreadsheet(@QueryParam("year") @Nullable String year) {
    return DownloadResponses.workbook(requireLog(year).spreadsheet());
  }

  private ReviewLog requireLog(@Nullable String year) {
    return found(boardOverviewService.log(user(), Optional.ofNullable(year)));
  }

  /** Any purpose gets the safer version, so that a misspelt one discloses nothing. */
  private GeneratedPaper paper(@Nullable String year, @Nullable String purpose) {

    return found(boardOverviewService.paper(user(), Optional.ofNullable(year), purpose != null));
  }
}
