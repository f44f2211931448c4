package org.candour.web.people;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.FormData;

/** Edits a person's contact details, for the person themself and for users who manage people. */
@Path("p/{partnership}/people/reach")
public class ContactDetailsController extends AbstractPeopleController {

  @GET
  public Response form() {
    ContactDetailsForm form = open(new FormData(query()));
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
    PeopleView view = openPeople();
    return new AppointmentFormatter(view)
        .person(formData.text("who"))
        .filter(person -> view.canEditContactDetails(caller, person))
        .map(person -> new ContactDetailsForm(person, view, caller))
        .orElseThrow(NotFoundException::new);
  }
}
