package org.candour.web.policy.calendar;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.calendar.ClosureService;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** Lists a partnership's non-working days. */
@Path("p/{partnership}/calendar")
public class CalendarController extends AbstractPageController {
  @Inject ClosureService closureService;

  @GET
  public Response list() {
    Caller caller = caller();
    return PageResponses.show(
        "calendar/calendar.vm",
        CalendarUrls.page(caller, CalendarUrls.TITLE),
        CalendarPage.of(found(closureService.view(caller.user())), caller));
  }
}
