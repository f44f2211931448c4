package org.candour.web.assurance.scrutiny;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.assurance.scrutiny.ScrutinyService;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.figures.Measure;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.PageResponses;
import org.candour.web.reporting.comparison.AbstractComparisonController;

/** Lists the reviews behind a partnership's figures, and the samples drawn from them. */
@Path("p/{partnership}/scrutiny")
public class ScrutinyReviewsController extends AbstractComparisonController {
  @Inject ScrutinyService scrutinyService;

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response reviews() {
    Caller caller = caller();
    return PageResponses.show(
        "scrutiny/reviews.vm",
        ScrutinyUrls.page(caller, "Scrutiny"),
        ScrutinyReviewsPage.of(
            ofThisPartnership(),
            chosenMeasure(),
            scrutinyService.samples(user()).orElse(List.of())));
  }

  @GET
  @Path("decisions")
  public Response decisions() {
    Caller caller = caller();
    require(caller.scrutinises());
    return PageResponses.redirectTo(
        ScrutinyUrls.reviews(caller)
            + chosenQuery()
            + (chosenMeasure() == Measure.LATE ? "&measure=late" : ""));
  }
}
