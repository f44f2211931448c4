package org.candour.web.reviews.actions;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.reviews.actions.ActionService;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;

/** Downloads the actions across all cases as a spreadsheet. */
@Path("p/{partnership}/actions/file")
public class ActionsDownload extends AbstractController {
  @Inject ActionService actionService;

  @GET
  @RateLimited(RateLimit.EXPORT)
  public Response sheet(
      @QueryParam("agency") @DefaultValue("") String agency,
      @QueryParam("type") @DefaultValue("") String type,
      @QueryParam("which") @DefaultValue("") String which,
      @QueryParam("text") @DefaultValue("") String text) {
    return DownloadResponses.workbook(
        actionService.file(caller().user(), ActionFilterParams.of(agency, type, which, text)));
  }
}
