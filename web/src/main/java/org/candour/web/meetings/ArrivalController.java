package org.candour.web.meetings;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.MeetingView;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;

/** Withdraws an arrival recorded by mistake, after showing the decisions that depend on it. */
@Path("p/{partnership}/meetings/{body}/{meeting}/arrivals/{place: \\d{1,9}}/withdraw")
@Controller
@RequestScoped
public class ArrivalController extends AbstractController {
  @Inject MeetingService meetingService;

  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @PathParam("place")
  long sequence;

  @GET
  public Response check() {
    return show(200, open(), List.of());
  }

  @POST
  public Response withdraw(FormData formData) {
    List<FieldError> errors = CommandOptionFields.validate(formData);
    if (!errors.isEmpty()) {
      return show(422, open(), errors);
    }
    if (!CommandOptionFields.hasVersionTag(formData)) {
      return show(428, open(), List.of(CommandOptionFields.missingVersionError()));
    }
    MeetingCommand command = new AttendanceCommand.CorrectAttendance(sequence);
    return OutcomePage.of(
        meetingService.execute(
            user(), body, meeting, command, CommandOptionFields.options(formData)),
        view ->
            PageResponses.redirectTo(
                MeetingPage.address(view.caller(), body, meeting), FlashMessage.WITHDRAWN),
        (status, reasons) ->
            show(status, open(), reasons.stream().map(r -> FieldError.of(r, "")).toList()));
  }

  private Response show(int status, MeetingView view, List<FieldError> errors) {
    Caller caller = view.caller();
    String address = MeetingPage.address(caller, body, meeting);
    MeetingArrivals arrivals = new MeetingArrivals(view, address);
    MeetingArrivals.Row arrival = arrivals.find(sequence).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        status,
        "meetings/withdraw.vm",
        MeetingPage.subpage(caller, view, "Withdraw an arrival").failing(!errors.isEmpty()),
        new ArrivalPage(
            view.status().bodyName() + ", " + view.status().startsAt().displayText(),
            arrival.name(),
            arrival.message(),
            arrivals.decidedCases(),
            arrival.href(),
            address,
            view.tag(),
            UUID.randomUUID().toString(),
            ErrorSummary.of(errors)));
  }

  private MeetingView open() {
    return openMeeting(body, meeting);
  }
}
