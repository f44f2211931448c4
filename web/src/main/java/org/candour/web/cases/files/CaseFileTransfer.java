package org.candour.web.cases.files;

import jakarta.ws.rs.Path;
import org.candour.application.cases.files.AttachmentTarget;

/** Uploads and downloads the files of a case. */
@Path("p/{partnership}/cases/{reference}/files")
public class CaseFileTransfer extends AbstractFileTransfer {

  @Override
  AttachmentTarget target() {
    return new AttachmentTarget.InCase(reference);
  }

  /** A file can belong to the case or to one of its steps or actions. */
  @Override
  AttachmentTarget uploadTarget(String to) {
    return AttachmentTargetOptions.parse(reference, to);
  }
}
