package org.candour.web.meetings;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ScheduleCommand;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackStatus;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.messaging.mail.MailService;
import org.candour.application.messaging.mail.MailView;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** The page of a meeting: who is present, and whether each item can be decided. */
@Path("p/{partnership}/meetings/{body}/{meeting}")
@Controller
@RequestScoped
public class MeetingController extends AbstractController {
  @Inject MeetingService meetingService;
  @Inject BusinessService businessService;
  @Inject MailService mailService;

  @Inject PageClock clock;
  @Inject PackService packs;
  @Inject EmailAvailability email;

  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    return FormFlow.of(form -> page(form.data(), FlashMessage.textFor(done))).show();
  }

  /**
   * Redirects a GET of a form's action URL to the meeting page, which holds the forms, if the
   * caller has access to it.
   */
  @GET
  @Path("{form: attendance|chair|interest|invite|end-invitation|coming|link}")
  public Response form(@Context UriInfo asked) {

    return Response.seeOther(
            UriBuilder.fromPath(MeetingPage.address(open()))
                .replaceQuery(asked.getRequestUri().getRawQuery())
                .build())
        .build();
  }

  /**
   * Records attendance. Each arrival, departure and change is a separate command, so a refusal does
   * not affect the others.
   */
  @POST
  @Path("attendance")
  public Response attendance(FormData data) {
    AttendanceForm attendance = new AttendanceForm(open(), data);
    return flow()
        .check(sent -> attendance.validate())
        .ifValid(data, () -> saveAttendance(attendance));
  }

  private Response saveAttendance(AttendanceForm attendance) {
    List<FieldError> errors = new ArrayList<>();
    for (AttendanceForm.Change change : attendance.changes()) {
      Outcome<MeetingView> outcome = execute(change.command(), attendance.options());
      if (outcome instanceof Outcome.Refused<MeetingView> refused) {
        errors.addAll(errorsAt(change.control(), refused.reasons()));
      } else {
        require(outcome instanceof Outcome.Done<MeetingView>);
      }
    }
    return errors.isEmpty()
        ? redirect(attendance.view(), FlashMessage.ATTENDANCE)
        : flow().reject(attendance.formData(), errors);
  }

  /** Records that an attendee takes the chair. */
  @POST
  @Path("chair")
  public Response chair(FormData data) {
    return flowWithRefusalsAt(ChairPanel.CHAIR.name())
        .controls(ChairPanel.CHAIR)
        .submit(
            data,
            options ->
                execute(
                    new AttendanceCommand.TakeChair(ChairPanel.CHAIR.get(data)),
                    new AttendanceForm(open(), data).options()),
            view -> redirect(view, FlashMessage.CHAIR));
  }

  @POST
  @Path("interest")
  public Response interest(FormData data) {
    String item = data.text("item");
    return personFlow("person-" + item, "Select the person who has an interest")
        .submit(
            data,
            options -> executeNow(new AgendaCommand.DeclareInterest(item, person(data))),
            view -> redirect(view, FlashMessage.INTEREST));
  }

  /** Records an expected attendee's reply to the invitation. */
  @POST
  @Path("coming")
  public Response coming(FormData data) {
    return flowWithRefusalsAt(RsvpPanel.COMES.name())
        .controls(RsvpPanel.PERSON, RsvpPanel.COMES)
        .submit(
            data,
            options -> executeNow(RsvpPanel.replyCommand(data)),
            view -> redirect(view, FlashMessage.INVITATION_ANSWERED));
  }

  /** Sets the venue, length and joining link. */
  @POST
  @Path("link")
  public Response link(FormData data) {
    return flowWithRefusalsAt(MeetingControls.LINK.name())
        .controls(MeetingControls.PLACE, MeetingControls.LINK)
        .submit(
            data,
            options ->
                executeNow(
                    MeetingDetailsFields.command(
                        MeetingDetailsFields.read(data, open().details()))),
            view -> redirect(view, FlashMessage.LINKED));
  }

  /** Invites a person to one item. */
  @POST
  @Path("invite")
  public Response invite(FormData data) {
    return changeInvitation(data, AgendaCommand.Invite::new);
  }

  /** Ends a person's invitation to an item. */
  @POST
  @Path("end-invitation")
  public Response endInvitation(FormData data) {
    return changeInvitation(data, AgendaCommand.EndInvitation::new);
  }

  private Response changeInvitation(
      FormData data, BiFunction<String, PersonId, MeetingCommand> command) {
    String item = data.text("item");
    return personFlow("guest-" + item, "Select a person to invite")
        .submit(
            data,
            options -> executeNow(command.apply(item, person(data))),
            view -> redirect(view, FlashMessage.INVITED));
  }

  @GET
  @Path("move")
  public Response rescheduleForm() {
    return changeForm().reschedule(MeetingDateWarnings.NONE).show();
  }

  /** Reschedules the meeting. Warnings about the new date are shown first. */
  @POST
  @Path("move")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response reschedule(FormData data) {
    MeetingDateWarnings warnings =
        MeetingDateWarnings.of(
            data, day -> meetingService.dateWarnings(user(), body, meeting, day));
    FormFlow flow = changeForm().reschedule(warnings);
    if (warnings.needsConfirmation(data)) {
      return flow.ifValid(data, () -> flow.show(data));
    }
    return flow.submit(
        data,
        options ->
            execute(new ScheduleCommand.MoveMeeting(MeetingControls.STARTS.get(data)), options),
        view -> redirect(view, FlashMessage.RESCHEDULED));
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
                    new ScheduleCommand.CallOffMeeting(MeetingChangeForm.REASON.get(data)),
                    options),
            view -> redirect(view, FlashMessage.CANCELLED));
  }

  private MeetingChangeForm changeForm() {
    return new MeetingChangeForm(open());
  }

  /** Starts the flow of one of the forms on the meeting's page. */
  private FormFlow flow() {
    return FormFlow.of(form -> page(form.data(), ""));
  }

  private FormFlow flowWithRefusalsAt(String controlId) {
    return flow().refusals(reasons -> errorsAt(controlId, reasons));
  }

  /** Every item has fields named "person", so their errors are placed by id. */
  private FormFlow personFlow(String controlId, String message) {
    return flowWithRefusalsAt(controlId)
        .check(
            data ->
                data.person("person").isPresent()
                    ? List.of()
                    : List.of(FieldError.input(controlId, message)));
  }

  private static PersonId person(FormData data) {
    return data.person("person").orElseThrow();
  }

  private static List<FieldError> errorsAt(String controlId, List<Reason> reasons) {
    return reasons.stream().map(reason -> FieldError.of(reason, controlId)).toList();
  }

  /** For a form that has no idempotency key, version tag or override reason. */
  private Outcome<MeetingView> executeNow(MeetingCommand command) {
    return execute(command, CommandOptions.now());
  }

  private Outcome<MeetingView> execute(MeetingCommand command, CommandOptions options) {
    return meetingService.execute(user(), body, meeting, command, options);
  }

  private static Response redirect(MeetingView view, FlashMessage message) {
    return PageResponses.redirectTo(MeetingPage.address(view), message);
  }

  private FormPage page(FormData data, String banner) {
    MeetingView view = open();
    PackStatus pack = packs.status(user(), new PackTarget.OfMeeting(body, meeting));
    MeetingPageFactory factory =
        new MeetingPageFactory(view, businessService.view(user(), body, meeting), data);
    return new FormPage(
        "meetings/meeting.vm",
        MeetingPage.layout(view.caller(), view).withBanner(banner),
        factory.page(clock.instant(), pack, emailWarning(view)));
  }

  private String emailWarning(MeetingView view) {
    if (!view.caller().canManageMeetings()) {
      return "";
    }
    if (!email.isEnabled(view.caller())) {
      return "Email is not set up here. Tell members yourself about this meeting and any changes.";
    }
    List<String> names =
        mailService.view(view.caller().user()).stream()
            .flatMap(mail -> mail.unreached().stream())
            .filter(
                person ->
                    view.expected().stream()
                        .anyMatch(invitee -> invitee.person().equals(person.person())))
            .map(MailView.Unreached::name)
            .toList();
    return names.isEmpty()
        ? ""
        : "We have no email address for "
            + Sentence.or(names)
            + ". Tell them yourself about this meeting and any changes.";
  }

  private MeetingView open() {
    return openMeeting(body, meeting);
  }
}
