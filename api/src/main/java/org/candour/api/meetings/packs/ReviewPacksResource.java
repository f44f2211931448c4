package org.candour.api.meetings.packs;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.application.meetings.packs.PackTarget;

/** REST endpoint for a review's packs. */
@Path("partnerships/{partnership}/cases/{reference}/reviews/{review}/packs")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ReviewPacksResource extends AbstractPacksResource {

  @PathParam("review")
  String review = "";

  @Override
  PackTarget target() {
    return new PackTarget.OfReview(reference, review);
  }
}
