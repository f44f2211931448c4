package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Adds or renames a person. */
@Path("p/{partnership}/people/name")
public class PersonNameController extends AbstractPageController {
  @Inject PeopleService peopleService;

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
        options -> peopleService.execute(user(), form.command(data), options),
        view ->
            PageResponses.redirectTo(
                PeopleUrls.person(form.caller(), form.person(data)), FlashMessage.NAMED));
  }

  private PersonNameForm open() {
    Caller caller = caller();
    PeopleView view =
        found(peopleService.view(user(), Optional.empty()).filter(PeopleView::manages));
    return new PersonNameForm(view, caller);
  }
}
