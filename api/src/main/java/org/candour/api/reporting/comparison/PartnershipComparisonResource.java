package org.candour.api.reporting.comparison;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.InstantSource;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.jspecify.annotations.Nullable;

/** REST endpoint comparing statistics across partnerships. */
@Path("scrutiny")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class PartnershipComparisonResource extends AbstractResource {
  @Inject ComparisonService comparisonService;
  @Inject InstantSource clock;

  /** Available only to users whom a partnership has appointed as scrutineer. */
  @GET
  @RateLimited(RateLimit.COMPARISON)
  public PartnershipComparisonResponse compare(
      @QueryParam("from") @Nullable String from, @QueryParam("to") @Nullable String to) {
    PersonId person = account();
    if (!comparisonService.isScrutineer(person)) {
      throw ProblemException.notFound();
    }
    InclusiveDateRange period = ReportingPeriodParser.of(from, to, clock.instant());
    return PartnershipComparisonResponse.of(
        period.from(), period.to(), comparisonService.liveReferrals(person, period));
  }

  /** Returns the figures of the comparison page. */
  @GET
  @Path("measures")
  @RateLimited(RateLimit.COMPARISON)
  public MeasuresResponse measures(
      @QueryParam("year") @DefaultValue("") String year,
      @QueryParam("years") @DefaultValue("") String years,
      @QueryParam("type") @DefaultValue(Comparison.ALL_TYPES) String type) {
    return comparisonService
        .compare(account(), new Comparison.Choice(year, years, type))
        .map(MeasuresResponse::of)
        .orElseThrow(ProblemException::notFound);
  }
}
