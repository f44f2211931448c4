package org.candour.api.cases.files;

import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.Optional;
import org.candour.application.cases.files.AttachmentTarget;

/** REST endpoint for the papers of an item of ordinary business. */
@Path("partnerships/{partnership}/bodies/{body}/meetings/{meeting}/business/{businessItem}/papers")
public class ItemPapersResource extends AbstractMeetingFilesResource {

  @PathParam("businessItem")
  String item = "";

  @Override
  AttachmentTarget target() {
    return new AttachmentTarget.AtMeeting(body, meeting, Optional.of(item));
  }
}
