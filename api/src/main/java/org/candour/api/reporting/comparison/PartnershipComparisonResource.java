package org.candour.api.reporting.comparison;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.InstantSource;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.application.reporting.comparison.ScrutinyStatisticsService;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.jspecify.annotations.Nullable;

/** REST endpoint comparing statistics across partnerships. */
@Path("scrutiny")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class PartnershipComparisonResource extends AbstractResource {
  @Inject ScrutinyStatisticsService scrutiny;
  @Inject InstantSource clock;

  /** Available only to users whom a partnership has appointed as scrutineer. */
  @GET
  @RateLimited(RateLimit.COMPARISON)
  public PartnershipComparisonResponse compare(
      @QueryParam("from") @Nullable String from, @QueryParam("to") @Nullable String to) {
    PersonId person = account();
    if (!scrutiny.scrutineer(person)) {
      throw ProblemException.notFound();
    }
    InclusiveDateRange period = ReportingPeriodParser.of(from, to, clock.instant());
    return PartnershipComparisonResponse.of(
        period.from(), period.to(), scrutiny.compare(person, period));
  }
}
