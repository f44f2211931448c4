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
import org.candour.application.Casework;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.BodyView;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.jspecify.annotations.Nullable;

/** The page of a body: its meeting programme, duties and standing agenda items. */
@Path("p/{partnership}/bodies/{body}")
@Controller
@RequestScoped
public class BodyController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;
  @Inject PageClock clock;

  @GET
  public Response show(
      @PathParam("partnership") String partnership,
      @PathParam("body") String body,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    BodyView view =
        casework
            .duties()
            .of(caller.who(), body)
            .filter(bodyView -> !bodyView.body().isEmpty())
            .orElseThrow(NotFoundException::new);
    return pages.show(
        "meetings/bodies/body.vm",
        BodyPage.layout(caller, BodyPage.name(view)).withBanner(FlashMessage.textFor(done)),
        BodyPage.of(view, caller, clock.instant())
            .forUser(
                casework.meetings().attendance(caller.who(), body),
                casework.meetings().bookableBodies(caller.who()).contains(body))
            .withBusiness(
                casework
                    .business()
                    .upcoming(caller.who(), body)
                    .orElseThrow(NotFoundException::new)));
  }
}
