package org.candour.web.work.business;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.meetings.BodyView;
import org.candour.application.meetings.DutyService;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.work.business.GroupRecords;
import org.candour.application.work.business.OpenBusinessService;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;
import org.candour.web.meetings.bodies.BodyPage;

/** Shows the work, meetings and records of a body or role. */
@Path("p/{partnership}/groups/{body}")
@Controller
@RequestScoped
public class GroupRecordsController extends AbstractController {
  @Inject OpenBusinessService businessService;
  @Inject DutyService dutyService;
  @Inject MeetingService meetingService;
  @Inject BusinessService agendaService;

  @GET
  public Response show(@PathParam("body") String group) {
    GroupRecords records =
        businessService.records(user(), group).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "business/records.vm",
        OpenBusinessPage.subpage(records.caller(), records.work().group().name()),
        GroupRecordsPage.of(
            records, dutyService.of(user(), group).map(view -> meetings(view, records))));
  }

  private BodyPage meetings(BodyView view, GroupRecords records) {
    return BodyPage.of(
        view,
        agendaService.upcoming(user(), view.body()).orElseThrow(NotFoundException::new),
        meetingService.attendance(user(), view.body()),
        meetingService.bookableBodies(user()).contains(view.body()),
        records.now());
  }
}
