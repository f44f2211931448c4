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

/** Downloads a meeting's pack as a PDF. */
@Path("p/{partnership}/meetings/{body}/{meeting}/packs/{number: [0-9]{1,6}}/pdf")
public class MeetingPackDownload extends AbstractController {
  @Inject PackService packs;

  /** Returns the parts of the pack that the caller may read. */
  @GET
  public Response file(@PathParam("number") int number) {
    return DownloadResponses.pack(
        found(packs.open(user(), new PackTarget.OfMeeting(body, meeting), number)));
  }
}
