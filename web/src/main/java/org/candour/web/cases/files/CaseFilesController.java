package org.candour.web.cases.files;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.files.AttachmentTarget;

/** Lists the files of a case. */
@Path("p/{partnership}/cases/{reference}/files")
public class CaseFilesController extends AbstractFilesController {

  /**
   * Shows the files. {@code to} preselects what the next upload belongs to, and {@code replaces}
   * the file that it supersedes.
   */
  @GET
  public Response show(
      @QueryParam("to") @DefaultValue("") String to,
      @QueryParam("replaces") @DefaultValue("") String replaces) {
    return filesPage(new AttachmentTarget.InCase(reference), to, replaces);
  }
}
