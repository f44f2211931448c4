package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormStage;
import org.candour.web.common.form.OutcomePage;

/** Adds or renames a person. */
@Path("p/{partnership}/people/name")
@Controller
@RequestScoped
public class PersonNameController extends AbstractController {
  @Inject PeopleService peopleService;

  @GET
  public Response form(@Context UriInfo here) {
    Caller caller = caller();
    return show(200, FormStage.FORM, caller, new FormData(here.getQueryParameters()), List.of());
  }

  @POST
  @HasPreview
  public Response send(FormData formData) {
    Caller caller = caller();
    PersonNameForm form = form(caller, formData);
    List<FieldError> errors = form.errors();
    FormStage stage = FormStage.of(formData, errors);
    if (stage != FormStage.SEND) {
      return show(errors.isEmpty() ? 200 : 422, stage, caller, formData, errors);
    }
    return OutcomePage.of(
        peopleService.execute(caller.user(), form.command(), CommandOptionFields.options(formData)),
        view ->
            PageResponses.redirectTo(PeopleUrls.person(caller, form.person()), FlashMessage.NAMED),
        (status, reasons) ->
            show(
                status,
                FormStage.FORM,
                caller,
                formData,
                reasons.stream().map(PersonNameForm::errors).toList()));
  }

  private Response show(
      int status, FormStage stage, Caller caller, FormData formData, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "people/name-" + stage.template() + ".vm",
        PeopleUrls.subpage(caller, "Name and email address").failing(!errors.isEmpty()),
        form(caller, formData).page(errors));
  }

  private PersonNameForm form(Caller caller, FormData formData) {
    PeopleView view =
        peopleService
            .view(caller.user(), Optional.empty())
            .filter(PeopleView::manages)
            .orElseThrow(NotFoundException::new);
    return new PersonNameForm(view, caller, formData);
  }
}
