package org.candour.api.reporting.comparison;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.comparison.Years;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/**
 * REST endpoint comparing outcomes and timeliness in the partnerships that the caller scrutinises.
 */
@Path("scrutiny/outcomes")
public class OutcomesResource extends AbstractResource {

  @Inject ComparisonService comparisonService;

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public OutcomesResponse compare(
      @QueryParam("year") @DefaultValue("") String year,
      @QueryParam("years") @DefaultValue("") String years,
      @QueryParam("type") @DefaultValue("") String type) {
    LocalDate today = LondonTime.dayOf(now());
    ReportPeriod period =
        Years.parse(
                year,
                years,
                ReportPeriod.containing(today, Month.JANUARY, ReportPeriod.YEAR),
                today)
            .map(Years::period)
            .filter(found -> found.start().getMonth() == Month.JANUARY)
            .orElseThrow(
                () ->
                    InvalidRequestException.of(
                        "years",
                        "Ask for 1 to 3 years, ending in this year or one of the 5 before it."));
    List<PartnershipFigures> all =
        comparisonService.referrals(
            account(), new InclusiveDateRange(period.first(), period.last()));
    List<String> types =
        ComparisonService.concepts(all.stream().map(each -> each.caller().framework()).toList());
    return ComparisonService.chosenType(types, type)
        .filter(chosen -> !all.isEmpty())
        .map(chosen -> OutcomesResponse.of(chosen, types, period, all))
        .orElseThrow(ProblemException::notFound);
  }

  @GET
  @Path("word")
  @Produces(MediaType.WILDCARD)
  @RateLimited(RateLimit.COMPARISON)
  public Response word(@QueryParam("type") @DefaultValue("") String type) {
    return DownloadResponses.word(paper(type));
  }

  @GET
  @Path("pdf")
  @Produces(MediaType.WILDCARD)
  @RateLimited(RateLimit.COMPARISON)
  public Response pdf(@QueryParam("type") @DefaultValue("") String type) {
    return DownloadResponses.pdf(paper(type));
  }

  private GeneratedPaper paper(String type) {
    return found(
        comparisonService.compare(account(), Comparison.Choice.of(type)).map(Comparison::toPaper));
  }
}
