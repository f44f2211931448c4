package org.candour.web.policy.calendar;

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
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.jspecify.annotations.Nullable;

/** Lists a partnership's non-working days. */
@Path("p/{partnership}/calendar")
@Controller
@RequestScoped
public class CalendarController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @GET
  public Response list(
      @PathParam("partnership") String partnership,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    return pages.show(
        "calendar/calendar.vm",
        CalendarUrls.page(caller, CalendarUrls.TITLE).withBanner(FlashMessage.textFor(done)),
        CalendarPage.of(
            casework.closures().view(caller.who()).orElseThrow(NotFoundException::new), caller));
  }
}
