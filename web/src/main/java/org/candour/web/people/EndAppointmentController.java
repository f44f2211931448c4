package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.application.work.worklist.ListService;
import org.candour.engine.people.AppointmentStatus;
import org.candour.http.MaxBodySize;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Ends an appointment, immediately or on a given date. */
@Path("p/{partnership}/people/end/{appointment: [0-9a-z]{1,26}}")
public class EndAppointmentController extends AbstractPeopleController {

  @Inject ListService listService;

  @PathParam("appointment")
  String appointment = "";

  @GET
  public Response form() {
    return open().flow().show();
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    EndAppointmentForm form = open();
    return form.flow()
        .refusalAt("until", data.is("when", "day") ? "until" : "when")
        .preview(
            sent ->
                form.preview(
                    sent,
                    form.uncoveredWork(listService, sent),
                    form.closedCases(listService, sent)))
        .submit(data, onPeople(() -> form.command(data)), form.nextUrl(), FlashMessage.ENDED);
  }

  private EndAppointmentForm open() {
    Caller caller = caller();
    PeopleView view = openToManage();
    AppointmentStatus status = found(view.roster().appointment(appointment));
    require(!status.withdrawn());
    return new EndAppointmentForm(status, view, caller);
  }
}
