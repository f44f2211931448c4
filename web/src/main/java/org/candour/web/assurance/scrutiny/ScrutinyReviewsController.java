package org.candour.web.assurance.scrutiny;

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
import jakarta.ws.rs.core.UriInfo;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;
import org.candour.web.reporting.comparison.ComparisonFilter;

/** Lists the reviews behind a partnership's figures. */
@Path("p/{partnership}/scrutiny")
@Controller
@RequestScoped
public class ScrutinyReviewsController extends AbstractController {
  @Inject ComparisonService comparisonService;

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response reviews(@Context UriInfo uri) {
    Caller caller = caller();
    return PageResponses.show(
        "scrutiny/reviews.vm",
        ScrutinyUrls.page(caller, "Scrutiny"),
        ScrutinyReviewsPage.of(
            comparisonService
                .compare(caller.user(), ComparisonFilter.choice(uri))
                .orElseThrow(NotFoundException::new),
            ComparisonFilter.measure(uri)));
  }

  @GET
  @Path("decisions")
  public Response decisions(
      @Context UriInfo uri, @QueryParam("show") @DefaultValue("") String show) {
    Caller caller = caller();
    if (!caller.scrutinises()) {
      throw new NotFoundException();
    }
    return PageResponses.redirectTo(
        ScrutinyUrls.reviews(caller)
            + ComparisonFilter.queryOf(uri)
            + (show.equals("late") ? "&measure=late" : ""));
  }
}
