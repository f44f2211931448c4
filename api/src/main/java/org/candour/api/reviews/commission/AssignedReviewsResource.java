package org.candour.api.reviews.commission;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.Casework;

/** REST endpoint for a reviewer's own reviews. */
@Path("partnerships/{partnership}/your-reviews")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class AssignedReviewsResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  @GET
  public AssignedReviewsResponse list(@PathParam("partnership") String partnership) {
    return casework
        .commissions()
        .assignedTo(callers.tenantUser(partnership))
        .map(AssignedReviewsResponse::new)
        .orElseThrow(ProblemException::notFound);
  }
}
