package org.candour.api.reviews.commission;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reviews.commission.AssignedReview;
import org.candour.application.reviews.commission.CommissionService;

/** REST endpoint for a reviewer's own reviews. */
@Path("partnerships/{partnership}/your-reviews")
public class AssignedReviewsResource extends AbstractResource {
  @Inject CommissionService commissionService;

  @GET
  public AssignedReviewsResponse list() {
    return found(commissionService.assignedTo(user()).map(AssignedReviewsResponse::new));
  }

  /** The reviews to which the caller is appointed as the reviewer. */
  public record AssignedReviewsResponse(List<AssignedReview> reviews) implements JsonResponse {}
}
