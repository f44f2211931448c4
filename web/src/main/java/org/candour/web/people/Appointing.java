package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormStage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.eclipse.microprofile.config.Config;

/**
 * Base controller for appointing a person in three stages: role and dates, declarations, and
 * preview.
 */
@Controller
public abstract class Appointing {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Config config;

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest request;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response form(@Context UriInfo here, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(
        200, "form", caller, form(caller, new Submitted(here.getQueryParameters())), List.of());
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    AppointForm form = form(caller, said);
    if (said.is("stage", "find")) {
      return show(200, "form", caller, form, List.of());
    }
    List<FieldError> wrong = form.wrong();
    FormStage stage = FormStage.of(said, wrong);
    if (stage == FormStage.FORM) {
      return show(wrong.isEmpty() ? 200 : 422, "form", caller, form, wrong);
    }
    if (said.is("stage", "declare") && form.asksMore()) {
      return show(200, "declare", caller, form, List.of());
    }
    List<FieldError> undeclared = form.undeclared();
    if (!undeclared.isEmpty()) {
      return show(422, "declare", caller, form, undeclared);
    }
    return stage == FormStage.SEND
        ? appoint(caller, form)
        : show(200, "check", caller, form, List.of());
  }

  private Response appoint(Caller caller, AppointForm form) {
    boolean handsOver = config.getOptionalValue("candour.mail.host", String.class).isEmpty();
    return OutcomePage.of(
        casework.people().on(caller.who(), form.command(handsOver), form.terms()),
        done -> done(done, form, caller),
        (status, reasons) ->
            show(
                status,
                form.ofDeclared(reasons) ? "declare" : "form",
                caller,
                form,
                reasons.stream().map(form::wrong).toList()));
  }

  private Response done(PeopleView now, AppointForm form, Caller caller) {
    return form.invites()
        ? InvitedController.invited(now, caller, pages, request)
        : Pages.goTo(PeopleAddress.person(caller, form.person()), Done.APPOINTED);
  }

  private Response show(
      int status, String stage, Caller caller, AppointForm form, List<FieldError> wrong) {
    return pages.show(
        status,
        "people/"
            + (form.invites() && stage.equals("form") ? "invite" : "appoint-" + stage)
            + ".vm",
        PeopleAddress.below(caller, form.invites() ? "Invite a person" : "Appoint a person")
            .failing(!wrong.isEmpty()),
        form.page(wrong));
  }

  private AppointForm form(Caller caller, Submitted said) {
    PeopleView view =
        casework
            .people()
            .view(caller.who(), Optional.empty())
            .filter(PeopleView::manages)
            .orElseThrow(NotFoundException::new);
    return form(view, caller, said).orElseThrow(NotFoundException::new);
  }

  /** Builds the form for the appointee, or returns empty if it names no known person. */
  abstract Optional<AppointForm> form(PeopleView view, Caller caller, Submitted said);
}
