package org.candour.web.meetings;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Withdraws an arrival recorded by mistake, after showing the decisions that depend on it. */
@Path("p/{partnership}/meetings/{body}/{meeting}/arrivals/{place: \\d{1,9}}/withdraw")
public class ArrivalController extends AbstractPageController {

  @PathParam("place")
  long sequence;

  /**
   * View model of the confirmation.
   *
   * @param decided the cases with a decision that depends on the attendance
   */
  public record View(
      String meeting, MeetingArrivals.Row arrival, List<String> decided, String back) {}

  @GET
  public Response check() {
    return flow().show();
  }

  @POST
  public Response withdraw(FormData data) {
    MeetingCommand command = new AttendanceCommand.CorrectAttendance(sequence);
    return flow()
        .reloading(this::flow)
        .submit(
            data,
            options -> meetingService.execute(user(), body, meeting, command, options),
            view -> PageResponses.redirectTo(MeetingPage.address(view), FlashMessage.WITHDRAWN));
  }

  private FormFlow flow() {
    MeetingView view = openMeeting(body, meeting);
    require(view.canRecordAttendance());
    return FormFlow.of(form -> page(view))
        .controls(CommandOptionFields.OVERRIDE_REASON)
        .requiredVersion(view.tag());
  }

  private FormPage page(MeetingView view) {
    String address = MeetingPage.address(view);
    MeetingArrivals arrivals = new MeetingArrivals(view, address);
    MeetingArrivals.Row arrival = found(arrivals.find(sequence));
    return new FormPage(
        "meetings/withdraw.vm",
        MeetingPage.subpage(view.caller(), view, "Withdraw an arrival"),
        new View(MeetingPage.title(view), arrival, arrivals.decidedCases(), address));
  }
}
