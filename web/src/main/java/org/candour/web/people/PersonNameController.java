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
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Adds or renames a person. */
@Path("p/{partnership}/people/name")
@Controller
@RequestScoped
public class PersonNameController extends AbstractController {
  @Inject PeopleService peopleService;

  @GET
  public Response form(@Context UriInfo here) {
    PersonNameForm form = open();
    FormData query = new FormData(here.getQueryParameters());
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
        peopleService
            .view(user(), Optional.empty())
            .filter(PeopleView::manages)
            .orElseThrow(NotFoundException::new);
    return new PersonNameForm(view, caller);
  }
}
