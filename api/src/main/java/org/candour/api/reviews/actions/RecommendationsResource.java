package org.candour.api.reviews.actions;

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

/** REST endpoint that lists a case's recommendations. Changes are commands on the case. */
@Path("partnerships/{partnership}/cases/{reference}/recommendations")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class RecommendationsResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public RecommendationsResponse read() {
    return casework
        .cases()
        .view(callers.tenantUser(partnership), reference)
        .map(view -> RecommendationsResponse.of(view.assessment().plan()))
        .orElseThrow(ProblemException::notFound);
  }
}
