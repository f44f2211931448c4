package org.candour.web.meetings.packs;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.candour.application.meetings.packs.PackTarget;

/** Lists, creates and shows the packs of a review. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/packs")
@Controller
@RequestScoped
public class ReviewPacksController extends AbstractPacksController {

  @PathParam("review")
  String review = "";

  @Override
  PackTarget target() {
    return new PackTarget.OfReview(reference, review);
  }
}
