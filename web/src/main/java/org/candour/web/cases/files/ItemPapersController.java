package org.candour.web.cases.files;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.cases.files.AttachmentTarget;

/** Lists the papers of an agenda item. */
@Path("p/{partnership}/meetings/{body}/{meeting}/business/{businessItem}/papers")
public class ItemPapersController extends AbstractFilesController {

  @PathParam("businessItem")
  String item = "";

  /** Shows the files. {@code replaces} names the file that the next upload supersedes. */
  @GET
  public Response show(@QueryParam("replaces") @DefaultValue("") String replaces) {
    return filesPage(
        new AttachmentTarget.AtMeeting(body, meeting, Optional.of(item)), "", replaces);
  }
}
