package org.candour.web.calendar;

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
import org.candour.casework.request.Caller;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/** Lists a partnership's non-working days. */
@Path("p/{partnership}/calendar")
@Controller
@RequestScoped
public class CalendarController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @GET
  public Response list(
      @PathParam("partnership") String partnership,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return pages.show(
        "calendar/calendar.vm",
        CalendarAddress.page(caller, CalendarAddress.TITLE).saying(Done.words(done)),
        CalendarPage.of(
            casework.closures().view(caller.who()).orElseThrow(NotFoundException::new), caller));
  }
}
