package org.candour.api.packs;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.application.packs.PackTarget;

/** REST endpoint for a meeting's packs. */
@Path("partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class MeetingPacksResource extends AbstractPacksResource {
  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @Override
  PackTarget target() {
    return new PackTarget.OfMeeting(body, meeting);
  }
}
