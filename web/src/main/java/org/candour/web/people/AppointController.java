package org.candour.web.people;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Appoints a person who is already known to the partnership. */
@Path("p/{partnership}/people/appoint")
public class AppointController extends AbstractPeopleController {

  @GET
  public Response form() {
    return open(new FormData(query())).show();
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    AppointmentForm form = open(data);
    return form.advance(
        onPeople(form::appointment),
        view ->
            PageResponses.redirectTo(
                PeopleUrls.person(form.caller(), form.person()), FlashMessage.APPOINTED));
  }

  private AppointmentForm open(FormData data) {
    Caller caller = caller();
    PeopleView view = openToManage();
    PersonId person = found(new AppointmentFormatter(view).person(data.text("who")));
    return new AppointmentForm(person, view, caller, data).startingToday();
  }
}
