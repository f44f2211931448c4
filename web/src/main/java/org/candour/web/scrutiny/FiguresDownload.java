package org.candour.web.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.edge.ListAnswer;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.scrutiny.Concern;
import org.candour.scrutiny.Scrutiny;
import org.candour.time.Civil;
import org.candour.web.shared.Now;
import org.candour.web.shared.PageCallers;

/**
 * Downloads a partnership's figures for a year as a spreadsheet. It renders no page, so it is not
 * an MVC controller.
 */
@Path("p/{partnership}/spreadsheets/figures")
@RequestScoped
public class FiguresDownload {
  @Inject Scrutiny scrutiny;
  @Inject PageCallers callers;
  @Inject Now now;

  /** Returns the spreadsheet to the scrutineer or the business unit. */
  @GET
  @Paced(Pace.COMPARISON)
  public Response figures(
      @PathParam("partnership") String partnership,
      @QueryParam("received") @DefaultValue("") String received,
      @QueryParam("show") @DefaultValue("") String show,
      @Context SecurityContext security) {
    return scrutiny
        .file(
            callers.enter(partnership, security).who(),
            Asked.of(received, Civil.dayOf(now.instant())).period(),
            Concern.of(show))
        .map(ListAnswer::of)
        .orElseThrow(NotFoundException::new);
  }
}
