package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Invites a new person, with the appointment that they will hold once they accept. */
@Path("p/{partnership}/people/invite")
public class InviteController extends AbstractPageController {
  @Inject PeopleService peopleService;
  @Inject EmailAvailability email;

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
        options -> peopleService.execute(user(), form.invitation(!email.hasServer()), options),
        view -> PendingInvitationController.invitationResponse(view, form.caller(), request));
  }

  private AppointmentForm open(FormData data) {
    Caller caller = caller();
    PeopleView view =
        found(peopleService.view(user(), Optional.empty()).filter(PeopleView::manages));
    return new AppointmentForm(AppointmentForm.NEWCOMER, view, caller, data).startingToday();
  }
}
