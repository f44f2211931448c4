package org.candour.web.meetings.minutes;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.meetings.minutes.MinutesService;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractController;

/** Downloads minutes as PDF or Word. */
@Path(
    "p/{partnership}/meetings/{body}/{meeting}/minutes/versions/{version: [0-9]{1,6}}/{form:"
        + " pdf|word}")
public class MinutesDownload extends AbstractController {
  @Inject MinutesService minutesService;

  @PathParam("version")
  int version;

  /** Returns the parts of the minutes that the caller may read. */
  @GET
  @Heavy
  public Response file(@PathParam("form") String form) {
    return DownloadResponses.pdfOrWord(
        form, found(minutesService.paper(user(), body, meeting, version)));
  }
}
