package org.candour.web.cases.files;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.candour.application.cases.files.AttachmentTarget;

/**
 * Uploads and downloads the files of a meeting. It renders no page, so it is not an MVC controller.
 */
@Path("p/{partnership}/meetings/{body}/{meeting}/files")
@RequestScoped
public class MeetingFileTransfer extends AbstractFileTransfer {
  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @Override
  AttachmentTarget target() {
    return new AttachmentTarget.AtMeeting(body, meeting);
  }
}
