package org.candour.api.cases;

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
import org.candour.http.Heavy;

/** REST endpoint for a review paper, assembled from recorded answers. */
@Path("partnerships/{partnership}/cases/{reference}/reviews/{review}/papers/{paper}")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class PaperResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  /** Returns the paper as visible to the caller. */
  @GET
  @Heavy
  public PaperResponse read(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @PathParam("review") String review,
      @PathParam("paper") String paper) {
    return casework
        .cases()
        .paper(callers.tenantUser(partnership), reference, review, paper)
        .map(PaperResponse::of)
        .orElseThrow(ProblemException::notFound);
  }
}
