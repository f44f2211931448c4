package org.candour.api.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.cases.CaseService;
import org.candour.http.Heavy;

/** REST endpoint for a review paper, assembled from recorded answers. */
@Path("partnerships/{partnership}/cases/{reference}/reviews/{review}/papers/{paper}")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class PaperResource extends AbstractResource {
  @Inject CaseService caseService;

  /** Returns the paper as visible to the caller. */
  @GET
  @Heavy
  public PaperResponse read(@PathParam("review") String review, @PathParam("paper") String paper) {
    return caseService
        .paper(user(), reference, review, paper)
        .map(PaperResponse::of)
        .orElseThrow(ProblemException::notFound);
  }
}
