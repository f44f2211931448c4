package org.candour.api.meetings.packs;

import jakarta.ws.rs.Path;
import org.candour.application.meetings.packs.PackTarget;

/** REST endpoint for a review's packs. */
@Path("partnerships/{partnership}/cases/{reference}/reviews/{review}/packs")
public class ReviewPacksResource extends AbstractPacksResource {

  @Override
  PackTarget target() {
    return new PackTarget.OfReview(reference, review);
  }
}
