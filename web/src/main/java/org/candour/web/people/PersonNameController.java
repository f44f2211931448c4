package org.candour.web.people;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Adds or renames a person. */
@Path("p/{partnership}/people/name")
public class PersonNameController extends AbstractPeopleController {

  @GET
  public Response form() {
    PersonNameForm form = open();
    FormData query = new FormData(query());
    return form.flow().editing(form.stored(query)).show(query);
  }

  @POST
  @HasPreview
  public Response send(FormData sent) {
    PersonNameForm form = open();
    FormFlow flow = form.flow().editing(form.stored(sent));
    return flow.merge(sent, data -> save(flow, form, data));
  }

  private Response save(FormFlow flow, PersonNameForm form, FormData data) {
    return flow.submit(
        data,
        onPeople(() -> form.command(data)),
        view ->
            PageResponses.redirectTo(
                PeopleUrls.person(form.caller(), form.person(data)), FlashMessage.NAMED));
  }

  private PersonNameForm open() {
    Caller caller = caller();
    return new PersonNameForm(openToManage(), caller);
  }
}
