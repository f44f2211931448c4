package org.candour.web.meetings.bodies;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.casework.Casework;
import org.candour.casework.meetings.BodyView;
import org.candour.casework.request.Caller;
import org.candour.web.shared.Done;
import org.candour.web.shared.Now;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/** The page of a body: its meeting programme, duties and standing agenda items. */
@Path("p/{partnership}/bodies/{body}")
@Controller
@RequestScoped
public class BodyController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Now now;

  @GET
  public Response show(
      @PathParam("partnership") String partnership,
      @PathParam("body") String body,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    BodyView view =
        casework
            .duties()
            .of(caller.who(), body)
            .filter(its -> !its.body().isEmpty())
            .orElseThrow(NotFoundException::new);
    return pages.show(
        "meetings/bodies/body.vm",
        BodyPage.frame(caller, BodyPage.name(view)).saying(Done.words(done)),
        BodyPage.of(view, caller, now.instant())
            .attended(casework.meetings().attendance(caller.who(), body)));
  }
}
