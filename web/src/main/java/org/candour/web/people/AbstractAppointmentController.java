package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormStage;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Base controller for appointing a person in three stages: role and dates, declarations, and
 * preview.
 */
@Controller
public abstract class AbstractAppointmentController extends AbstractController {
  @Inject PeopleService peopleService;
  @Inject EmailAvailability email;

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest request;

  @GET
  public Response form(@Context UriInfo here) {
    Caller caller = caller();
    return show(
        200, "form", caller, form(caller, new FormData(here.getQueryParameters())), List.of());
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    Caller caller = caller();
    AppointmentForm form = form(caller, formData);
    if (formData.is("stage", "find")) {
      return show(200, "form", caller, form, List.of());
    }
    List<FieldError> errors = form.errors();
    FormStage stage = FormStage.of(formData, errors);
    if (stage == FormStage.FORM) {
      return show(errors.isEmpty() ? 200 : 422, "form", caller, form, errors);
    }
    if (formData.is("stage", "declare") && form.needsDeclarations()) {
      return show(200, "declare", caller, form, List.of());
    }
    List<FieldError> undeclared = form.validateDeclarations();
    if (!undeclared.isEmpty()) {
      return show(422, "declare", caller, form, undeclared);
    }
    return stage == FormStage.SEND
        ? appoint(caller, form)
        : show(200, "check", caller, form, List.of());
  }

  private Response appoint(Caller caller, AppointmentForm form) {
    boolean handsOver = !email.hasServer();
    return OutcomePage.of(
        peopleService.execute(caller.user(), form.command(handsOver), form.options()),
        view -> done(view, form, caller),
        (status, reasons) ->
            show(
                status,
                form.concernsDeclarations(reasons) ? "declare" : "form",
                caller,
                form,
                reasons.stream().map(form::errors).toList()));
  }

  private Response done(PeopleView view, AppointmentForm form, Caller caller) {
    return form.invites()
        ? PendingInvitationController.invitationResponse(view, caller, request)
        : PageResponses.redirectTo(
            PeopleUrls.person(caller, form.person()), FlashMessage.APPOINTED);
  }

  private Response show(
      int status, String stage, Caller caller, AppointmentForm form, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "people/"
            + (form.invites() && stage.equals("form") ? "invite" : "appoint-" + stage)
            + ".vm",
        PeopleUrls.subpage(caller, form.invites() ? "Invite a person" : "Appoint a person")
            .failing(!errors.isEmpty()),
        form.page(errors));
  }

  private AppointmentForm form(Caller caller, FormData formData) {
    PeopleView view =
        peopleService
            .view(caller.user(), Optional.empty())
            .filter(PeopleView::manages)
            .orElseThrow(NotFoundException::new);
    return form(view, caller, formData).orElseThrow(NotFoundException::new);
  }

  /** Builds the form for the appointee, or returns empty if it names no known person. */
  abstract Optional<AppointmentForm> form(PeopleView view, Caller caller, FormData formData);
}
