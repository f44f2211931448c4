package org.candour.api.reviews.actions;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.cases.CaseView;

/** REST endpoint that lists a case's recommendations. Changes are commands on the case. */
@Path("partnerships/{partnership}/cases/{reference}/recommendations")
public class RecommendationsResource extends AbstractResource {

  @GET
  public RecommendationsResponse read() {
    CaseView view = openCase();
    return RecommendationsResponse.of(view.assessment().plan(), view.proposals());
  }
}
