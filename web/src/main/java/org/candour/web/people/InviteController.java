package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.http.MaxBodySize;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Invites a new person, with the appointment that they will hold once they accept. */
@Path("p/{partnership}/people/invite")
public class InviteController extends AbstractPeopleController {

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
        onPeople(() -> form.invitation(!email.hasServer())),
        view -> PendingInvitationController.invitationResponse(view, form.caller(), request));
  }

  private AppointmentForm open(FormData data) {
    Caller caller = caller();
    return new AppointmentForm(AppointmentForm.NEWCOMER, openToManage(), caller, data)
        .startingToday();
  }
}
