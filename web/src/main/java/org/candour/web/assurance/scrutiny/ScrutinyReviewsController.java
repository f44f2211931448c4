package org.candour.web.assurance.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.figures.Measure;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.PageResponses;
import org.candour.web.reporting.comparison.AbstractComparisonController;

/** Lists the reviews behind a partnership's figures. */
@Path("p/{partnership}/scrutiny")
@Controller
@RequestScoped
public class ScrutinyReviewsController extends AbstractComparisonController {

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response reviews() {
    Caller caller = caller();
    return PageResponses.show(
        "scrutiny/reviews.vm",
        ScrutinyUrls.page(caller, "Scrutiny"),
        ScrutinyReviewsPage.of(ofThisPartnership(), chosenMeasure()));
  }

  @GET
  @Path("decisions")
  public Response decisions() {
    Caller caller = caller();
    if (!caller.scrutinises()) {
      throw new NotFoundException();
    }
    return PageResponses.redirectTo(
        ScrutinyUrls.reviews(caller)
            + chosenQuery()
            + (chosenMeasure() == Measure.DEADLINE_MISSED ? "&measure=late" : ""));
  }
}
