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
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.meetings.MeetingView;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.tenancy.PersonId;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.Now;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.jspecify.annotations.Nullable;

/** The page of a meeting: who is present, and whether each item can be decided. */
@Path("p/{partnership}/meetings/{body}/{meeting}")
@Controller
@RequestScoped
public class MeetingController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Now now;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @GET
  public Response show(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    MeetingView view = open(security);
    Caller caller = view.caller();
    return pages.show(
        "meetings/meeting.vm",
        MeetingPage.frame(caller, view).saying(Done.words(done)),
        new MeetingPages(view, caller, Submitted.nothing()).page(List.of(), now.instant()));
  }

  /**
   * Redirects a GET of a form's action URL to the meeting page, which holds the forms, if the
   * caller has access to it.
   */
  @GET
  @Path("{form: attendance|chair|interest|invite|end-invitation|coming|link}")
  public Response form(@Context UriInfo asked, @Context SecurityContext security) {
    Caller caller = open(security).caller();
    return Response.seeOther(
            UriBuilder.fromPath(address(caller))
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
  public Response attendance(
      MultivaluedMap<String, String> form, @Context SecurityContext security) {
    MeetingView view = open(security);
    Caller caller = view.caller();
    Submitted said = new Submitted(form);
    Attendance attendance = new Attendance(view, said);
    Terms terms = attendance.terms();
    List<FieldError> wrong = new ArrayList<>(attendance.wrong());
    if (!wrong.isEmpty()) {
      return again(422, security, said, wrong);
    }
    for (Attendance.Change change : attendance.changes()) {
      OutcomePage.against(
              casework.meetings().on(caller.who(), body, meeting, change.command(), terms))
          .forEach(r -> wrong.add(FieldError.of(r, change.control())));
    }
    return wrong.isEmpty()
        ? Pages.goTo(address(caller), Done.ATTENDANCE)
        : again(422, security, said, wrong);
  }

  /** Records that an attendee takes the chair. */
  @POST
  @Path("chair")
  public Response chair(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    Submitted said = new Submitted(form);
    Optional<PersonId> person = said.person(ChairPanel.FIELD);
    if (person.isEmpty()) {
      return again(
          422,
          security,
          said,
          List.of(FieldError.input(ChairPanel.FIELD, "Choose who is in the chair")));
    }
    Command.OnMeeting command = new Command.TakeChair(person.get());
    Terms terms = new Attendance(open(security), said).terms();
    return record(security, said, command, terms, Done.CHAIR, ChairPanel.FIELD);
  }

  @POST
  @Path("interest")
  public Response interest(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    Submitted said = new Submitted(form);
    String item = said.text("item");
    String control = "person-" + item;
    Optional<PersonId> person = said.person("person");
    if (person.isEmpty()) {
      return again(
          422, security, said, List.of(FieldError.input(control, "Choose who has an interest")));
    }
    Command.OnMeeting command = new Command.DeclareInterest(item, person.get());
    return record(security, said, command, Terms.now(), Done.INTEREST, control);
  }

  /** Records an expected attendee's reply to the invitation. */
  @POST
  @Path("coming")
  public Response coming(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    Submitted said = new Submitted(form);
    List<FieldError> wrong = ComingPanel.wrong(said);
    return wrong.isEmpty()
        ? record(
            security,
            said,
            ComingPanel.answer(said),
            Terms.now(),
            Done.INVITATION_ANSWERED,
            ComingPanel.COMES)
        : again(422, security, said, wrong);
  }

  /** Sets the link for joining online. */
  @POST
  @Path("link")
  public Response link(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    Submitted said = new Submitted(form);
    Command.OnMeeting command = new Command.LinkMeeting(said.text(ComingPanel.LINK));
    return record(security, said, command, Terms.now(), Done.LINKED, ComingPanel.LINK);
  }

  /** Invites a person to one item. */
  @POST
  @Path("invite")
  public Response invite(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    Submitted said = new Submitted(form);
    return guest(said, security, person -> new Command.Invite(said.text("item"), person));
  }

  /** Ends a person's invitation to an item. */
  @POST
  @Path("end-invitation")
  public Response endInvitation(
      MultivaluedMap<String, String> form, @Context SecurityContext security) {
    Submitted said = new Submitted(form);
    return guest(said, security, person -> new Command.EndInvitation(said.text("item"), person));
  }

  private Response guest(
      Submitted said, SecurityContext security, Function<PersonId, Command.OnMeeting> command) {
    String control = "guest-" + said.text("item");
    Optional<PersonId> person = said.person("person");
    if (person.isEmpty()) {
      return again(
          422, security, said, List.of(FieldError.input(control, "Choose who is invited")));
    }
    return record(security, said, command.apply(person.get()), Terms.now(), Done.INVITED, control);
  }

  /** Executes the command, showing any refusal at the given control. */
  private Response record(
      SecurityContext security,
      Submitted said,
      Command.OnMeeting command,
      Terms terms,
      Done done,
      String control) {
    return OutcomePage.of(
        casework
            .meetings()
            .on(PageCallers.who(partnership, security), body, meeting, command, terms),
        after -> Pages.goTo(address(after.caller()), done),
        (status, reasons) ->
            again(
                status,
                security,
                said,
                reasons.stream().map(r -> FieldError.of(r, control)).toList()));
  }

  /** Shows the form that reschedules or cancels the meeting. */
  @GET
  @Path("{change: move|call-off}")
  public Response changing(@PathParam("change") String change, @Context SecurityContext security) {
    return changing(200, ChangeForm.Kind.of(change), security, Submitted.nothing(), List.of());
  }

  /** Reschedules or cancels the meeting. Warnings about a new date are shown first. */
  @POST
  @Path("{change: move|call-off}")
  @AtMost(SentForm.NARRATIVES)
  public Response change(
      @PathParam("change") String change,
      MultivaluedMap<String, String> form,
      @Context SecurityContext security) {
    ChangeForm.Kind kind = ChangeForm.Kind.of(change);
    Submitted said = new Submitted(form);
    ChangeForm filled = new ChangeForm(kind, open(security), said);
    List<FieldError> wrong = filled.wrong();
    if (!wrong.isEmpty() || filled.asksFirst(casework)) {
      return changing(wrong.isEmpty() ? 200 : 422, kind, security, said, wrong);
    }
    return OutcomePage.of(
        casework
            .meetings()
            .on(
                PageCallers.who(partnership, security),
                body,
                meeting,
                filled.command(),
                TermsFields.terms(said)),
        after -> Pages.goTo(address(after.caller()), Done.RECORDED),
        (status, reasons) ->
            changing(status, kind, security, said, reasons.stream().map(kind::wrong).toList()));
  }

  private Response changing(
      int status,
      ChangeForm.Kind kind,
      SecurityContext security,
      Submitted said,
      List<FieldError> wrong) {
    MeetingView view = open(security);
    return pages.show(
        status,
        "meetings/change.vm",
        MeetingPage.below(view.caller(), view, kind.title()).failing(!wrong.isEmpty()),
        new ChangeForm(kind, view, said).page(wrong, casework));
  }

  private Response again(
      int status, SecurityContext security, Submitted said, List<FieldError> wrong) {
    MeetingView view = open(security);
    Caller caller = view.caller();
    return pages.show(
        status,
        "meetings/meeting.vm",
        MeetingPage.frame(caller, view).failing(true),
        new MeetingPages(view, caller, said).page(wrong, now.instant()));
  }

  private String address(Caller caller) {
    return MeetingPage.address(caller, body, meeting);
  }

  private MeetingView open(SecurityContext security) {
    return callers.openMeeting(partnership, body, meeting, security);
  }
}
