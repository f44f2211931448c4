package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.application.work.worklist.ListService;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormStage;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Ends an appointment, immediately or on a given date. */
@Path("p/{partnership}/people/end/{appointment: [0-9a-z]{1,26}}")
@Controller
@RequestScoped
public class EndAppointmentController extends AbstractController {
  @Inject PeopleService peopleService;
  @Inject ListService listService;

  @PathParam("appointment")
  String appointment = "";

  @GET
  public Response form() {
    Caller caller = caller();
    return show(200, FormStage.FORM, caller, form(caller, FormData.empty()), List.of());
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent) {
    Caller caller = caller();
    FormData formData = new FormData(sent);
    EndAppointmentForm form = form(caller, formData);
    List<FieldError> errors = form.errors();
    FormStage stage = FormStage.of(formData, errors);
    if (stage != FormStage.SEND) {
      return show(errors.isEmpty() ? 200 : 422, stage, caller, form, errors);
    }
    return OutcomePage.of(
        peopleService.execute(caller.user(), form.command(), CommandOptionFields.options(formData)),
        view ->
            PageResponses.redirectTo(
                form.status().appointment().person().equals(caller.user().person())
                    ? "/"
                    : PeopleUrls.person(caller, form.status().appointment().person())
                        + "&ended="
                        + Urls.encode(appointment),
                FlashMessage.ENDED),
        (status, reasons) ->
            show(
                status, FormStage.FORM, caller, form, reasons.stream().map(form::errors).toList()));
  }

  private Response show(
      int status,
      FormStage stage,
      Caller caller,
      EndAppointmentForm form,
      List<FieldError> errors) {
    return pages.show(
        status,
        "people/end-" + stage.template() + ".vm",
        PeopleUrls.subpage(caller, "End an appointment").failing(!errors.isEmpty()),
        form.page(
            stage == FormStage.CHECK ? uncoveredWork(caller, form) : UncoveredWorkSection.none(),
            errors));
  }

  private UncoveredWorkSection uncoveredWork(Caller caller, EndAppointmentForm form) {
    return UncoveredWorkSection.of(
        listService.leftVacantBy(caller.user(), form.status().appointment(), form.firstVacantDay()),
        caller);
  }

  private EndAppointmentForm form(Caller caller, FormData formData) {
    PeopleView view =
        peopleService
            .view(caller.user(), Optional.empty())
            .filter(PeopleView::manages)
            .orElseThrow(NotFoundException::new);
    return view.roster()
        .appointment(appointment)
        .filter(h -> !h.withdrawn())
        .map(status -> new EndAppointmentForm(status, view, caller, formData))
        .orElseThrow(NotFoundException::new);
  }
}
