package org.candour.web.meetings.packs;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.http.DownloadResponses;
import org.candour.web.common.AbstractController;

/** Downloads a review's pack as a PDF. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/packs/{number: [0-9]{1,6}}/pdf")
public class ReviewPackDownload extends AbstractController {
  @Inject PackService packs;

  /** Returns the parts of the pack that the caller may read. */
  @GET
  public Response file(@PathParam("number") int number) {
    return DownloadResponses.pack(
        found(packs.open(user(), new PackTarget.OfReview(reference, review), number)));
  }
}
