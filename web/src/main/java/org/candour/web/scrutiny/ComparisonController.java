package org.candour.web.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.time.LocalDate;
import org.candour.application.comparison.ScrutinyStatisticsService;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;

/** Compares partnerships side by side. */
@Path("scrutiny")
@Controller
@RequestScoped
public class ComparisonController {
  private static final String TITLE = "Scrutiny across partnerships";

  @Inject ScrutinyStatisticsService scrutiny;
  @Inject PageResponses pages;
  @Inject PageClock clock;

  /**
   * Shows the comparison. Responds with 404 unless a partnership has appointed the user as a
   * scrutineer.
   */
  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response compare(
      @QueryParam("received") @DefaultValue("") String received,
      @Context SecurityContext security) {
    PersonId person = PageCallerResolver.person(security);
    if (!scrutiny.scrutineer(person)) {
      throw new NotFoundException();
    }
    LocalDate today = LondonTime.dayOf(clock.instant());
    ReportingPeriodChoice period = ReportingPeriodChoice.of(received, today);
    return pages.show(
        "scrutiny/compare.vm",
        Page.plain(TITLE).withBreadcrumbs(Link.to("Your partnerships", "/")),
        PartnershipComparisonPage.of(
            scrutiny.compare(person, period.period()), period, period.links("/scrutiny", today)));
  }
}
