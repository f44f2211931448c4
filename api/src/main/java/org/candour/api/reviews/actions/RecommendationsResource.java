package org.candour.api.reviews.actions;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.cases.CaseService;

/** REST endpoint that lists a case's recommendations. Changes are commands on the case. */
@Path("partnerships/{partnership}/cases/{reference}/recommendations")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class RecommendationsResource extends AbstractResource {
  @Inject CaseService caseService;

  @GET
  public RecommendationsResponse read() {
    return caseService
        .view(user(), reference)
        .map(view -> RecommendationsResponse.of(view.assessment().plan()))
        .orElseThrow(ProblemException::notFound);
  }
}
