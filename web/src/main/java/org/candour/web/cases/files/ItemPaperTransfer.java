package org.candour.web.cases.files;

import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.Optional;
import org.candour.application.cases.files.AttachmentTarget;

/** Uploads and downloads the papers of an agenda item. */
@Path("p/{partnership}/meetings/{body}/{meeting}/business/{businessItem}/papers")
public class ItemPaperTransfer extends AbstractFileTransfer {

  @PathParam("businessItem")
  String item = "";

  @Override
  AttachmentTarget target() {
    return new AttachmentTarget.AtMeeting(body, meeting, Optional.of(item));
  }
}
