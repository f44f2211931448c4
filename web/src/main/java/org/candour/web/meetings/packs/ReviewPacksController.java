package org.candour.web.meetings.packs;

import jakarta.ws.rs.Path;
import java.util.Optional;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.web.common.form.FormView;

/** The pack of a review. Once the review is on an agenda, this leads to the meeting's pack. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/packs")
public class ReviewPacksController extends AbstractPacksController {

  @Override
  PackTarget target() {
    return new PackTarget.OfReview(reference, review);
  }

  @Override
  Optional<SendPackPanel> sending(FormView form) {
    return Optional.empty();
  }
}
