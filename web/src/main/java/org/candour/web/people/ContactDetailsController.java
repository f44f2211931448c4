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
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.FormData;

/** Edits a person's contact details, for the person themself and for users who manage people. */
@Path("p/{partnership}/people/reach")
@Controller
@RequestScoped
public class ContactDetailsController extends AbstractController {
  @Inject PeopleService peopleService;

  @GET
  public Response form(@Context UriInfo here) {
    ContactDetailsForm form = open(new FormData(here.getQueryParameters()));
    return form.flow().show();
  }

  @POST
  public Response send(FormData sent) {
    ContactDetailsForm form = open(sent);
    return form.flow()
        .save(
            sent,
            (data, options) -> peopleService.execute(user(), form.command(data), options),
            PeopleUrls.person(form.caller(), form.person()),
            FlashMessage.RECORDED);
  }

  private ContactDetailsForm open(FormData formData) {
    Caller caller = caller();
    PeopleView view =
        peopleService.view(caller.user(), Optional.empty()).orElseThrow(NotFoundException::new);
    return new AppointmentFormatter(view)
        .person(formData.text("who"))
        .filter(person -> view.canEditContactDetails(caller, person))
        .map(person -> new ContactDetailsForm(person, view, caller))
        .orElseThrow(NotFoundException::new);
  }
}
