package org.candour.web.meetings;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.application.Casework;
import org.candour.application.common.request.Caller;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageCallerResolver;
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
public class MeetingListController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;
  @Inject PageClock clock;

  @GET
  public Response list(
      @PathParam("partnership") String partnership, @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    return pages.show(
        "meetings/meetings.vm",
        Page.of(caller, MenuSection.MEETINGS, "Meetings"),
        MeetingListPage.of(
            casework.lists().meetings(caller.who()),
            caller,
            clock.instant(),
            !casework.meetings().bookableBodies(caller.who()).isEmpty()));
  }

  @GET
  @Path("call")
  public Response form(
      @PathParam("partnership") String partnership,
      @QueryParam("body") @DefaultValue("") String body,
      @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    return show(200, caller, ScheduleMeetingForm.prefilled(body), List.of());
  }

  @POST
  @Path("call")
  public Response call(
      @PathParam("partnership") String partnership,
      MultivaluedMap<String, String> form,
      @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    FormData formData = new FormData(form);
    ScheduleMeetingForm scheduleMeetingForm = new ScheduleMeetingForm(formData, caller);
    if (!scheduleMeetingForm.errors().isEmpty()) {
      return show(422, caller, formData, scheduleMeetingForm.errors());
    }
    if (scheduleMeetingForm.proposed(casework).needsConfirmation(formData)) {
      return show(200, caller, formData, List.of());
    }
    return OutcomePage.of(
        casework
            .meetings()
            .call(
                caller.who(),
                scheduleMeetingForm.body(),
                scheduleMeetingForm.startsAt(),
                scheduleMeetingForm.mode(),
                scheduleMeetingForm.terms()),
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

  private Response show(int status, Caller caller, FormData formData, List<FieldError> wrong) {
    String list = Urls.of("p", caller.who().partnership().value(), "meetings");
    ScheduleMeetingForm form = new ScheduleMeetingForm(formData, caller);
    return pages.show(
        status,
        "meetings/call.vm",
        Page.of(caller, MenuSection.MEETINGS, "Book a meeting")
            .withBreadcrumbs(Link.to("Meetings", list))
            .failing(!wrong.isEmpty()),
        form.page(
            wrong, form.proposed(casework), casework.meetings().bookableBodies(caller.who())));
  }
}
