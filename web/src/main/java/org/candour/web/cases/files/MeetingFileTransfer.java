package org.candour.web.cases.files;

import jakarta.ws.rs.Path;
import org.candour.application.cases.files.AttachmentTarget;

/** Uploads and downloads the files of a meeting. */
@Path("p/{partnership}/meetings/{body}/{meeting}/files")
public class MeetingFileTransfer extends AbstractFileTransfer {

  @Override
  AttachmentTarget target() {
    return new AttachmentTarget.AtMeeting(body, meeting);
  }
}
