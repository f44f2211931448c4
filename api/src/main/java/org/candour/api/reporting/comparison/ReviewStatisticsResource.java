package org.candour.api.reporting.comparison;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the individual reviews behind a partnership's statistics. */
@Path("partnerships/{partnership}/scrutiny")
public class ReviewStatisticsResource extends AbstractResource {
  @Inject ComparisonService comparisonService;

  /** Available to users who scrutinise or administer the partnership. */
  @GET
  @RateLimited(RateLimit.COMPARISON)
  public ReviewStatisticsResponse reviews(
      @QueryParam("from") @Nullable String from, @QueryParam("to") @Nullable String to) {
    InclusiveDateRange period = ReportingPeriodParser.of(from, to, now());
    return ReviewStatisticsResponse.of(
        period.from(),
        period.to(),
        found(comparisonService.liveReferrals(caller().user(), period)));
  }
}
