package org.candour.web.records.retention;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.candour.application.records.retention.RetainedRecordId;

/** The retention page of a meeting. Responds with 404 to users outside the business unit. */
@Path("p/{partnership}/meetings/{body}/{meeting}/retention")
@Controller
@RequestScoped
public class MeetingRetentionController extends AbstractRetentionController {
  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @Override
  RetainedRecordId recordId() {
    return new RetainedRecordId.Meeting(body, meeting);
  }
}
