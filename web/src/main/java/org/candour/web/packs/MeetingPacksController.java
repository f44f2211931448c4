package org.candour.web.packs;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.candour.application.packs.PackTarget;

/** Lists, creates and shows the packs of a meeting. */
@Path("p/{partnership}/meetings/{body}/{meeting}/packs")
@Controller
@RequestScoped
public class MeetingPacksController extends AbstractPacksController {
  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @Override
  PackTarget target() {
    return new PackTarget.OfMeeting(body, meeting);
  }
}
