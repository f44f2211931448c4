package org.candour.api.reporting.comparison;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.application.reporting.comparison.Years;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.domain.time.LondonTime;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/**
 * REST endpoint comparing outcomes and timeliness in the partnerships that the caller scrutinises.
 */
@Path("scrutiny/outcomes")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class OutcomesResource extends AbstractResource {

  @Inject ComparisonService comparisonService;

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public OutcomesResponse compare(
      @QueryParam("year") @DefaultValue("") String year,
      @QueryParam("years") @DefaultValue("") String years,
      @QueryParam("type") @DefaultValue("") String type) {
    Years period =
        Years.parse(year, years, LondonTime.dayOf(now()))
            .orElseThrow(
                () ->
                    InvalidRequestException.of(
                        "years",
                        "Ask for 1 to 3 years, ending in this year or one of the 5 before it."));
    return comparisonService
        .compare(account(), period, type)
        .map(OutcomesResponse::of)
        .orElseThrow(ProblemException::notFound);
  }

  @GET
  @Path("word")
  @Produces(MediaType.WILDCARD)
  @Heavy
  public Response word(@QueryParam("type") @DefaultValue("") String type) {
    return DownloadResponses.word(paper(type));
  }

  @GET
  @Path("pdf")
  @Produces(MediaType.WILDCARD)
  @Heavy
  public Response pdf(@QueryParam("type") @DefaultValue("") String type) {
    return DownloadResponses.pdf(paper(type));
  }

  private GeneratedPaper paper(String type) {
    return comparisonService.paper(account(), type).orElseThrow(ProblemException::notFound);
  }
}
