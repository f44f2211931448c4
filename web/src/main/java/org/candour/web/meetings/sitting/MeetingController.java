package org.candour.web.meetings.sitting;

import jakarta.inject.Inject;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.engine.meetings.AgendaOrder.Direction;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormBaseline;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.meetings.MeetingChangeForm;
import org.candour.web.meetings.MeetingDateWarnings;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.meetings.RsvpPanel;
import org.candour.web.meetings.UnemailedPeople;

/** The page of a meeting, open at its next item, and the forms that change the meeting itself. */
@Path("p/{partnership}/meetings/{body}/{meeting}")
public class MeetingController extends AbstractMeetingController {

  @Inject EmailAvailability email;

  @GET
  public Response show() {
    return showPage();
  }

  /** Redirects a GET of a form's action URL to the meeting's page, which holds the forms. */
  @GET
  @Path("{form: attendance|coming}")
  public Response form(@Context UriInfo asked) {
    return PageResponses.redirectKeepingQuery(
        MeetingPage.address(openMeeting(body, meeting)), asked);
  }

  /** Receives the page's form when no item is open. */
  @POST
  @Path("attendance")
  public Response attendance(FormData data) {
    return submitPage(data.with(BUTTON, "attendance"));
  }

  @Override
  protected String item() {
    return "";
  }

  @Override
  protected boolean hasInput(MeetingScreen screen, FormData data) {
    return false;
  }

  @Override
  protected Response record(MeetingScreen screen, FormData data) {
    throw new BadRequestException();
  }

  /** Records an expected attendee's reply to the invitation. */
  @POST
  @Path("coming")
  public Response coming(FormData sent) {
    MeetingScreen screen = load();
    // The form shows the user's own reply, which has no bearing on another person's.
    boolean own = sent.is(RsvpPanel.PERSON.name(), user().person().value());
    return flow(screen)
        .refusalsAt(RsvpPanel.COMES.name())
        .controls(RsvpPanel.PERSON, RsvpPanel.COMES)
        .editing(RsvpPanel.replyOf(screen.view()))
        .save(
            own ? sent : FormBaseline.removedFrom(sent),
            (data, options) -> executeNow(RsvpPanel.replyCommand(data)),
            MeetingPage.address(screen.view()),
            FlashMessage.INVITATION_ANSWERED);
  }

  /** Puts an item one place higher or lower, and returns to it. */
  @POST
  @Path("order")
  public Response order(FormData data) {
    Direction direction = data.text("up").isEmpty() ? Direction.DOWN : Direction.UP;
    String item = data.text(direction == Direction.UP ? "up" : "down");
    MeetingScreen screen = load().opening(data.text("at"));
    return flow(screen)
        .submit(
            data,
            options -> executeNow(new AgendaCommand.MoveItem(item, direction)),
            view -> PageResponses.redirectTo(screen.url() + "#agenda-" + item));
  }

  @GET
  @Path("order")
  public Response orderForm(@Context UriInfo asked) {
    return form(asked);
  }

  @GET
  @Path("move")
  public Response showChangeForm() {
    return changeForm().change(MeetingDateWarnings.NONE).show();
  }

  /** Changes any answer on the booking form. Warnings about a new date are shown first. */
  @POST
  @Path("move")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response change(FormData sent) {
    MeetingChangeForm form = changeForm();
    return form.change(MeetingDateWarnings.NONE).merge(sent, data -> change(form, data));
  }

  private Response change(MeetingChangeForm form, FormData data) {
    MeetingDateWarnings warnings =
        form.changesStart(data)
            ? MeetingDateWarnings.of(
                data, day -> meetingService.dateWarnings(user(), body, meeting, day))
            : MeetingDateWarnings.NONE;
    FormFlow flow = form.change(warnings);
    if (warnings.needsConfirmation(data)) {
      return flow.ifValid(data, () -> flow.show(data));
    }
    return flow.submit(
        data,
        options -> execute(form.command(data), options),
        view ->
            redirect(
                view, form.changesStart(data) ? FlashMessage.RESCHEDULED : FlashMessage.LINKED));
  }

  @GET
  @Path("call-off")
  public Response cancelForm() {
    return changeForm().cancel().show();
  }

  @POST
  @Path("call-off")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response cancel(FormData data) {
    return changeForm()
        .cancel()
        .submit(
            data,
            options ->
                execute(
                    new ScheduleCommand.CancelMeeting(MeetingChangeForm.REASON.get(data)), options),
            view -> redirect(view, FlashMessage.CANCELLED));
  }

  private MeetingChangeForm changeForm() {
    MeetingView view = openMeeting(body, meeting);
    require(view.permissions().leads());
    return new MeetingChangeForm(
        view, UnemailedPeople.warning(meetingService.toTell(view), email.isEnabled(view.caller())));
  }

  /** For a form that has no idempotency key, version tag or override reason. */
  private Outcome<MeetingView> executeNow(MeetingCommand command) {
    return execute(command, CommandOptions.now());
  }

  private static Response redirect(MeetingView view, FlashMessage message) {
    return PageResponses.redirectTo(MeetingPage.address(view), message);
  }
}
