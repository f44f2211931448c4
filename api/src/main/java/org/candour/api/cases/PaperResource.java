package org.candour.api.cases;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.candour.api.common.filter.AbstractResource;
import org.candour.http.Heavy;

/** REST endpoint for a review paper, assembled from recorded answers. */
@Path("partnerships/{partnership}/cases/{reference}/reviews/{review}/papers/{paper}")
public class PaperResource extends AbstractResource {

  /** Returns the paper as visible to the caller. */
  @GET
  @Heavy
  public PaperResponse read(@PathParam("paper") String paper) {
    return PaperResponse.of(found(caseService.paper(user(), reference, review, paper)));
  }
}
