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
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;

/** Edits a person's contact details, for the person themself and for users who manage people. */
@Path("p/{partnership}/people/reach")
@Controller
@RequestScoped
public class ContactDetailsController extends AbstractController {
  @Inject PeopleService peopleService;

  @GET
  public Response form(@Context UriInfo here) {
    Caller caller = caller();
    return show(200, caller, form(caller, new FormData(here.getQueryParameters())), List.of());
  }

  @POST
  public Response send(FormData formData) {
    Caller caller = caller();
    ContactDetailsForm form = form(caller, formData);
    List<FieldError> errors = form.errors();
    return errors.isEmpty()
        ? OutcomePage.of(
            peopleService.execute(
                caller.user(), form.command(), CommandOptionFields.options(formData)),
            view ->
                PageResponses.redirectTo(
                    PeopleUrls.person(caller, form.person()), FlashMessage.RECORDED),
            (status, reasons) ->
                show(
                    status,
                    caller,
                    form,
                    reasons.stream().map(ContactDetailsForm::errors).toList()))
        : show(422, caller, form, errors);
  }

  private Response show(
      int status, Caller caller, ContactDetailsForm form, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "people/reach.vm",
        PeopleUrls.subpage(caller, "Contact details").failing(!errors.isEmpty()),
        form.page(errors));
  }

  private ContactDetailsForm form(Caller caller, FormData formData) {
    PeopleView view =
        peopleService.view(caller.user(), Optional.empty()).orElseThrow(NotFoundException::new);
    return new AppointmentFormatter(view)
        .person(formData.text("who"))
        .filter(person -> view.manages() || person.equals(caller.user().person()))
        .map(person -> new ContactDetailsForm(person, view, caller, formData))
        .orElseThrow(NotFoundException::new);
  }
}
