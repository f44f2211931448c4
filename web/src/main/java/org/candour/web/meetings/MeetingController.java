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
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.Casework;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackStatus;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.messaging.mail.MailService;
import org.candour.application.messaging.mail.MailView;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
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
  @Inject Casework casework;
  @Inject PageClock clock;
  @Inject PackService packs;
  @Inject EmailAvailability email;

  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    MeetingView view = open();
    Caller caller = view.caller();
    return PageResponses.show(
        "meetings/meeting.vm",
        MeetingPage.layout(caller, view).withBanner(FlashMessage.textFor(done)),
        page(view, FormData.empty(), List.of()));
  }

  /**
   * Redirects a GET of a form's action URL to the meeting page, which holds the forms, if the
   * caller has access to it.
   */
  @GET
  @Path("{form: attendance|chair|interest|invite|end-invitation|coming|link}")
  public Response form(@Context UriInfo asked) {
    Caller caller = open().caller();
    return Response.seeOther(
            UriBuilder.fromPath(url(caller))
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
  public Response attendance(FormData formData) {
    MeetingView view = open();
    Caller caller = view.caller();
    AttendanceForm attendance = new AttendanceForm(view, formData);
    CommandOptions options = attendance.options();
    List<FieldError> errors = new ArrayList<>(attendance.validate());
    if (!errors.isEmpty()) {
      return showErrors(422, formData, errors);
    }
    for (AttendanceForm.Change change : attendance.changes()) {
      OutcomePage.refusalReasons(
              meetingService.execute(caller.user(), body, meeting, change.command(), options))
          .forEach(r -> errors.add(FieldError.of(r, change.control())));
    }
    return errors.isEmpty()
        ? PageResponses.redirectTo(url(caller), FlashMessage.ATTENDANCE)
        : showErrors(422, formData, errors);
  }

  /** Records that an attendee takes the chair. */
  @POST
  @Path("chair")
  public Response chair(FormData formData) {
    Optional<PersonId> person = formData.person(ChairPanel.FIELD);
    if (person.isEmpty()) {
      return showErrors(
          422, formData, List.of(FieldError.input(ChairPanel.FIELD, "Select the chair")));
    }
    MeetingView view = open();
    MeetingCommand command = new AttendanceCommand.TakeChair(person.get());
    CommandOptions options = new AttendanceForm(view, formData).options();
    return record(formData, command, options, FlashMessage.CHAIR, ChairPanel.FIELD);
  }

  @POST
  @Path("interest")
  public Response interest(FormData formData) {
    String item = formData.text("item");
    String control = "person-" + item;
    Optional<PersonId> person = formData.person("person");
    if (person.isEmpty()) {
      return showErrors(
          422,
          formData,
          List.of(FieldError.input(control, "Select the person who has an interest")));
    }
    MeetingCommand command = new AgendaCommand.DeclareInterest(item, person.get());
    return record(formData, command, CommandOptions.now(), FlashMessage.INTEREST, control);
  }

  /** Records an expected attendee's reply to the invitation. */
  @POST
  @Path("coming")
  public Response coming(FormData formData) {
    List<FieldError> errors = RsvpPanel.validate(formData);
    return errors.isEmpty()
        ? record(
            formData,
            RsvpPanel.replyCommand(formData),
            CommandOptions.now(),
            FlashMessage.INVITATION_ANSWERED,
            RsvpPanel.COMES)
        : showErrors(422, formData, errors);
  }

  /** Sets the venue, length and joining link. */
  @POST
  @Path("link")
  public Response link(FormData formData) {
    List<FieldError> errors = MeetingDetailsFields.validate(formData);
    if (!errors.isEmpty()) {
      return showErrors(422, formData, errors);
    }
    MeetingCommand command =
        MeetingDetailsFields.command(MeetingDetailsFields.read(formData, open().details()));
    return record(
        formData, command, CommandOptions.now(), FlashMessage.LINKED, MeetingDetailsFields.LINK);
  }

  /** Invites a person to one item. */
  @POST
  @Path("invite")
  public Response invite(FormData formData) {
    return changeInvitation(
        formData, person -> new AgendaCommand.Invite(formData.text("item"), person));
  }

  /** Ends a person's invitation to an item. */
  @POST
  @Path("end-invitation")
  public Response endInvitation(FormData formData) {
    return changeInvitation(
        formData, person -> new AgendaCommand.EndInvitation(formData.text("item"), person));
  }

  private Response changeInvitation(FormData formData, Function<PersonId, MeetingCommand> command) {
    String control = "guest-" + formData.text("item");
    Optional<PersonId> person = formData.person("person");
    if (person.isEmpty()) {
      return showErrors(
          422, formData, List.of(FieldError.input(control, "Select a person to invite")));
    }
    return record(
        formData, command.apply(person.get()), CommandOptions.now(), FlashMessage.INVITED, control);
  }

  /** Executes the command, showing any refusal at the given control. */
  private Response record(
      FormData formData,
      MeetingCommand command,
      CommandOptions options,
      FlashMessage message,
      String control) {
    return OutcomePage.of(
        meetingService.execute(user(), body, meeting, command, options),
        after -> PageResponses.redirectTo(url(after.caller()), message),
        (status, reasons) ->
            showErrors(
                status, formData, reasons.stream().map(r -> FieldError.of(r, control)).toList()));
  }

  /** Shows the form that reschedules or cancels the meeting. */
  @GET
  @Path("{change: move|call-off}")
  public Response showChangeForm(@PathParam("change") String change) {
    return showChangeForm(200, MeetingChangeForm.Kind.of(change), FormData.empty(), List.of());
  }

  /** Reschedules or cancels the meeting. Warnings about a new date are shown first. */
  @POST
  @Path("{change: move|call-off}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response change(@PathParam("change") String change, FormData formData) {
    MeetingChangeForm.Kind kind = MeetingChangeForm.Kind.of(change);
    MeetingChangeForm meetingChangeForm = new MeetingChangeForm(kind, open(), formData);
    List<FieldError> errors = meetingChangeForm.validate();
    if (!errors.isEmpty() || meetingChangeForm.needsConfirmation(casework)) {
      return showChangeForm(errors.isEmpty() ? 200 : 422, kind, formData, errors);
    }
    return OutcomePage.of(
        meetingService.execute(
            user(),
            body,
            meeting,
            meetingChangeForm.command(),
            CommandOptionFields.options(formData)),
        after ->
            PageResponses.redirectTo(
                url(after.caller()),
                kind == MeetingChangeForm.Kind.MOVE
                    ? FlashMessage.RESCHEDULED
                    : FlashMessage.CANCELLED),
        (status, reasons) ->
            showChangeForm(
                status, kind, formData, reasons.stream().map(kind::toFieldError).toList()));
  }

  private Response showChangeForm(
      int status, MeetingChangeForm.Kind kind, FormData formData, List<FieldError> errors) {
    MeetingView view = open();
    return PageResponses.show(
        status,
        "meetings/change.vm",
        MeetingPage.subpage(view.caller(), view, kind.title()).failing(!errors.isEmpty()),
        new MeetingChangeForm(kind, view, formData).page(errors, casework));
  }

  private Response showErrors(int status, FormData formData, List<FieldError> errors) {
    MeetingView view = open();
    Caller caller = view.caller();
    return PageResponses.show(
        status,
        "meetings/meeting.vm",
        MeetingPage.layout(caller, view).failing(true),
        page(view, formData, errors));
  }

  private MeetingPage page(MeetingView view, FormData formData, List<FieldError> errors) {
    PackStatus pack = packs.status(view.caller().user(), new PackTarget.OfMeeting(body, meeting));
    return new MeetingPageFactory(
            view,
            businessService.view(view.caller().user(), body, meeting),
            view.caller(),
            formData)
        .page(errors, clock.instant(), pack, emailWarning(view));
  }

  private String emailWarning(MeetingView view) {
    if (!view.caller().inBusinessUnit()) {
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

  private String url(Caller caller) {
    return MeetingPage.address(caller, body, meeting);
  }

  private MeetingView open() {
    return openMeeting(body, meeting);
  }
}
