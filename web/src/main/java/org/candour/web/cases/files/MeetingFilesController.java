package org.candour.web.cases.files;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.files.AttachmentTarget;

/** Lists the files of a meeting. */
@Path("p/{partnership}/meetings/{body}/{meeting}/files")
public class MeetingFilesController extends AbstractFilesController {

  /** Shows the files. {@code replaces} names the file that the next upload supersedes. */
  @GET
  public Response show(@QueryParam("replaces") @DefaultValue("") String replaces) {
    return filesPage(new AttachmentTarget.AtMeeting(body, meeting), "", replaces);
  }
}
