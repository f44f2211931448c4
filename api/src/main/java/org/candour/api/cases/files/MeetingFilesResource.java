package org.candour.api.cases.files;

import jakarta.ws.rs.Path;
import org.candour.application.cases.files.AttachmentTarget;

/** REST endpoint for files attached to a meeting. */
@Path("partnerships/{partnership}/bodies/{body}/meetings/{meeting}/files")
public class MeetingFilesResource extends AbstractMeetingFilesResource {

  @Override
  AttachmentTarget target() {
    return new AttachmentTarget.AtMeeting(body, meeting);
  }
}
