package org.candour.api.reporting.comparison;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.jspecify.annotations.Nullable;

/** REST endpoint comparing statistics across partnerships. */
@Path("scrutiny")
public class PartnershipComparisonResource extends AbstractResource {
  @Inject ComparisonService comparisonService;

  /** Available only to users whom a partnership has appointed as scrutineer. */
  @GET
  @RateLimited(RateLimit.COMPARISON)
  public PartnershipComparisonResponse compare(
      @QueryParam("from") @Nullable String from, @QueryParam("to") @Nullable String to) {
    PersonId person = account();
    require(comparisonService.isScrutineer(person));
    InclusiveDateRange period = ReportingPeriodParser.of(from, to, now());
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
    return MeasuresResponse.of(
        found(comparisonService.compare(account(), new Comparison.Choice(year, years, type))));
  }
}
