package org.candour.web.reviews.actions;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.http.DownloadResponses;
import org.candour.web.common.PageCallerResolver;

/**
 * Downloads the actions across all cases as a spreadsheet. It renders no page, so it is not an MVC
 * controller.
 */
@Path("p/{partnership}/actions/file")
@RequestScoped
public class ActionsDownload {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;

  @GET
  public Response sheet(
      @PathParam("partnership") String partnership,
      @QueryParam("agency") @DefaultValue("") String agency,
      @QueryParam("type") @DefaultValue("") String type,
      @QueryParam("which") @DefaultValue("") String which,
      @QueryParam("text") @DefaultValue("") String text,
      @Context SecurityContext security) {
    return DownloadResponses.workbook(
        casework
            .actions()
            .file(
                callers.requireCaller(partnership, security).who(),
                ActionFilterParams.of(agency, type, which, text)));
  }
}
