package org.candour.web.meetings;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Set;
import org.candour.application.common.request.Caller;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Constitution;
import org.candour.engine.meetings.MeetingDetails;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Lists the meetings of a partnership's bodies, and schedules new ones. */
@Path("p/{partnership}/meetings")
public class MeetingListController extends AbstractPageController {
  @Inject ListService listService;

  @Inject PageClock clock;

  /** View model of the form that books a meeting. */
  public record Booking(
      List<Option> bodies, MeetingDateWarnings proposed, MeetingDetailsFields details) {}

  @GET
  public Response list() {
    ListService.MeetingList list = found(listService.meetingList(user()));
    Caller caller = list.caller();
    return PageResponses.show(
        "meetings/meetings.vm",
        Page.of(caller, MenuSection.MEETINGS, "Meetings"),
        MeetingListPage.of(list.meetings(), caller, clock.instant(), list.canBook()));
  }

  @GET
  @Path("call")
  public Response form(@QueryParam("body") @DefaultValue("") String body) {
    return flow(caller(), meetingService.bookableBodies(user()), MeetingDateWarnings.NONE)
        .show(FormData.empty().with("body", body));
  }

  /** Books a meeting. Warnings about its date are shown first. */
  @POST
  @Path("call")
  public Response call(FormData data) {
    MeetingDateWarnings warnings =
        MeetingDateWarnings.of(data, day -> meetingService.dateWarnings(user(), day));
    FormFlow flow = flow(caller(), meetingService.bookableBodies(user()), warnings);
    if (warnings.needsConfirmation(data)) {
      return flow.ifValid(data, () -> flow.show(data));
    }
    return flow.submit(
        data,
        options ->
            meetingService.call(
                user(),
                data.text("body"),
                MeetingControls.STARTS.get(data),
                MeetingControls.mode(data),
                options),
        meeting -> {
          MeetingDetailsFields.saveForNewMeeting(meetingService, meeting, data);
          return PageResponses.redirectTo(MeetingPage.address(meeting), FlashMessage.CALLED);
        });
  }

  static FormFlow flow(Caller caller, Set<String> bookable, MeetingDateWarnings warnings) {
    Page layout =
        Page.of(caller, MenuSection.MEETINGS, "Book a meeting")
            .withBreadcrumbs(MeetingPage.list(caller));
    List<Option> bodies =
        caller.framework().bodies().values().stream()
            .map(Constitution::body)
            .filter(body -> bookable.contains(body.id()))
            .map(body -> new Option(body.id(), body.name()))
            .toList();
    return FormFlow.of(
            "meetings/call.vm",
            layout,
            form ->
                new Booking(
                    bodies, warnings, MeetingDetailsFields.of(form.data(), MeetingDetails.NONE)))
        .controls(
            Control.choice(
                "body", caller.framework().bodies().keySet(), "Select the group that is meeting"),
            MeetingControls.STARTS,
            MeetingControls.MODE,
            MeetingControls.PLACE,
            MeetingControls.NO_VENUE_ONLINE,
            MeetingControls.LINK)
        .refusalAt("startsAt", "starts");
  }
}
