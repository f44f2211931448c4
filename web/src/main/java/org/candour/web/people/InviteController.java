package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Invites a new person, with the appointment that they will hold once they accept. */
@Path("p/{partnership}/people/invite")
@Controller
@RequestScoped
public class InviteController extends AbstractController {
  @Inject PeopleService peopleService;
  @Inject EmailAvailability email;

  @GET
  public Response form(@Context UriInfo here) {
    return open(new FormData(here.getQueryParameters())).show();
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data, @Context HttpServletRequest request) {
    AppointmentForm form = open(data);
    return form.advance(
        options -> peopleService.execute(user(), form.invitation(!email.hasServer()), options),
        view -> PendingInvitationController.invitationResponse(view, form.caller(), request));
  }

  private AppointmentForm open(FormData data) {
    Caller caller = caller();
    PeopleView view =
        peopleService
            .view(user(), Optional.empty())
            .filter(PeopleView::manages)
            .orElseThrow(NotFoundException::new);
    return new AppointmentForm(AppointmentForm.NEWCOMER, view, caller, data).startingToday();
  }
}
