package org.candour.web.meetings;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.Casework;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingService;
import org.candour.application.work.worklist.ListService;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;

/** Lists the meetings of a partnership's bodies, and schedules new ones. */
@Path("p/{partnership}/meetings")
@Controller
@RequestScoped
public class MeetingListController extends AbstractController {
  @Inject ListService listService;
  @Inject MeetingService meetingService;
  @Inject Casework casework;
  @Inject PageClock clock;

  @GET
  public Response list() {
    Caller caller = caller();
    return PageResponses.show(
        "meetings/meetings.vm",
        Page.of(caller, MenuSection.MEETINGS, "Meetings"),
        MeetingListPage.of(
            listService.meetings(caller.user()),
            caller,
            clock.instant(),
            !meetingService.bookableBodies(caller.user()).isEmpty()));
  }

  @GET
  @Path("call")
  public Response form(@QueryParam("body") @DefaultValue("") String body) {
    Caller caller = caller();
    return show(200, caller, ScheduleMeetingForm.prefilled(body), List.of());
  }

  @POST
  @Path("call")
  public Response call(FormData formData) {
    Caller caller = caller();
    ScheduleMeetingForm scheduleMeetingForm = new ScheduleMeetingForm(formData, caller);
    if (!scheduleMeetingForm.errors().isEmpty()) {
      return show(422, caller, formData, scheduleMeetingForm.errors());
    }
    if (scheduleMeetingForm.proposed(casework).needsConfirmation(formData)) {
      return show(200, caller, formData, List.of());
    }
    return OutcomePage.of(
        meetingService.call(
            caller.user(),
            scheduleMeetingForm.body(),
            scheduleMeetingForm.startsAt(),
            scheduleMeetingForm.mode(),
            scheduleMeetingForm.options()),
        meeting -> {
          String id = meeting.status().meeting();
          MeetingDetailsFields.saveForNewMeeting(casework, meeting, formData);
          return PageResponses.redirectTo(
              MeetingPage.address(caller, scheduleMeetingForm.body(), id), FlashMessage.CALLED);
        },
        (status, reasons) ->
            show(
                status,
                caller,
                formData,
                reasons.stream().map(ScheduleMeetingForm::errors).toList()));
  }

  private Response show(int status, Caller caller, FormData formData, List<FieldError> errors) {
    String list = Urls.of("p", caller.user().partnership().value(), "meetings");
    ScheduleMeetingForm form = new ScheduleMeetingForm(formData, caller);
    return PageResponses.show(
        status,
        "meetings/call.vm",
        Page.of(caller, MenuSection.MEETINGS, "Book a meeting")
            .withBreadcrumbs(Link.to("Meetings", list))
            .failing(!errors.isEmpty()),
        form.page(errors, form.proposed(casework), meetingService.bookableBodies(caller.user())));
  }
}
