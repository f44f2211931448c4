package org.candour.web.work.worklist;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.work.home.HomeService;
import org.candour.application.work.home.MonthAhead;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;

/** Serves the calendar of meetings and time limits. */
@Path("p/{partnership}/meetings/month-ahead")
public class MonthAheadController extends AbstractPageController {
  @Inject HomeService homeService;

  @GET
  public Response show() {
    MonthAhead month = found(homeService.monthAhead(user()));
    return PageResponses.show(
        "meetings/month-ahead.vm",
        Page.of(month.caller(), MenuSection.MEETINGS, "The month ahead")
            .withBreadcrumbs(Link.to("Meetings", Urls.inPartnership(month.caller(), "meetings"))),
        MonthCalendar.of(month));
  }
}
