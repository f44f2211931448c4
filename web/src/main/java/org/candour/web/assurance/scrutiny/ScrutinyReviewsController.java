package org.candour.web.assurance.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.comparison.ScrutinyStatisticsService;
import org.candour.domain.time.LondonTime;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.Link;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.reporting.comparison.ReportingPeriodChoice;

/** Lists the reviews behind a partnership's figures. */
@Path("p/{partnership}/scrutiny")
@Controller
@RequestScoped
public class ScrutinyReviewsController extends AbstractController {
  @Inject ScrutinyStatisticsService scrutiny;
  @Inject PageClock clock;

  /** Shows the list to the scrutineer or the business unit. */
  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response reviews(
      @QueryParam("received") @DefaultValue("") String received,
      @QueryParam("show") @DefaultValue("") String show) {
    Caller caller = caller();
    LocalDate today = LondonTime.dayOf(clock.instant());
    ReportingPeriodChoice period = ReportingPeriodChoice.of(received, today);
    List<ReviewFigures> all =
        scrutiny.reviews(caller.user(), period.period()).orElseThrow(NotFoundException::new);
    List<Link> periods = period.links(ScrutinyUrls.reviews(caller), today);
    return PageResponses.show(
        "scrutiny/reviews.vm",
        ScrutinyUrls.page(caller, "Scrutiny"),
        ScrutinyReviewsPage.of(all, caller, period, periods, show));
  }
}
