package org.candour.api.reviews.commission;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.reviews.commission.CommissionService;

/** REST endpoint for a reviewer's own reviews. */
@Path("partnerships/{partnership}/your-reviews")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class AssignedReviewsResource extends AbstractResource {
  @Inject CommissionService commissionService;

  @GET
  public AssignedReviewsResponse list() {
    return commissionService
        .assignedTo(user())
        .map(AssignedReviewsResponse::new)
        .orElseThrow(ProblemException::notFound);
  }
}
