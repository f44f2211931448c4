package org.candour.web.meetings.bodies;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.BodyView;
import org.candour.application.meetings.DutyService;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.business.BusinessService;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;
import org.jspecify.annotations.Nullable;

/** The page of a body: its meeting programme, duties and standing agenda items. */
@Path("p/{partnership}/bodies/{body}")
@Controller
@RequestScoped
public class BodyController extends AbstractController {
  @Inject DutyService dutyService;
  @Inject MeetingService meetingService;
  @Inject BusinessService businessService;
  @Inject PageClock clock;

  @GET
  public Response show(@PathParam("body") String body, @QueryParam("done") @Nullable String done) {
    Caller caller = caller();
    BodyView view =
        dutyService
            .of(caller.user(), body)
            .filter(bodyView -> !bodyView.body().isEmpty())
            .orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "meetings/bodies/body.vm",
        BodyPage.layout(caller, BodyPage.name(view)).withBanner(FlashMessage.textFor(done)),
        BodyPage.of(
            view,
            businessService.upcoming(user(), body).orElseThrow(NotFoundException::new),
            meetingService.attendance(user(), body),
            meetingService.bookableBodies(user()).contains(body),
            clock.instant()));
  }
}
