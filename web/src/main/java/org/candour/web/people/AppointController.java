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
import org.candour.domain.tenancy.PersonId;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Appoints a person who is already known to the partnership. */
@Path("p/{partnership}/people/appoint")
@Controller
@RequestScoped
public class AppointController extends AbstractController {
  @Inject PeopleService peopleService;

  @GET
  public Response form(@Context UriInfo here) {
    return open(new FormData(here.getQueryParameters())).show();
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    AppointmentForm form = open(data);
    return form.advance(
        options -> peopleService.execute(user(), form.appointment(), options),
        view ->
            PageResponses.redirectTo(
                PeopleUrls.person(form.caller(), form.person()), FlashMessage.APPOINTED));
  }

  private AppointmentForm open(FormData data) {
    Caller caller = caller();
    PeopleView view =
        peopleService
            .view(user(), Optional.empty())
            .filter(PeopleView::manages)
            .orElseThrow(NotFoundException::new);
    PersonId person =
        new AppointmentFormatter(view).person(data.text("who")).orElseThrow(NotFoundException::new);
    return new AppointmentForm(person, view, caller, data).startingToday();
  }
}
