package org.candour.web.meetings.business;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.UpcomingBusiness;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.meetings.bodies.BodyPage;

/**
 * Raises an item for a body's next meeting, which may be of a body that the user does not sit on.
 */
@Path("p/{partnership}/bodies/{body}/raise")
@Controller
@RequestScoped
public class RaiseItemController extends AbstractController {

  private static final String TITLE = "Raise an item for the next meeting";

  @Inject BusinessService businessService;

  @PathParam("body")
  String body = "";

  @GET
  public Response form() {
    return flow().show();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response raise(FormData sent) {
    return flow()
        .save(
            sent,
            (data, options) -> businessService.raise(user(), body, ItemForm.add(data), options),
            BodyPage.url(caller(), body),
            FlashMessage.ITEM_RAISED);
  }

  private FormFlow flow() {
    UpcomingBusiness upcoming =
        businessService.upcoming(user(), body).orElseThrow(NotFoundException::new);
    require(upcoming.mayRaise());
    return ItemForm.flow(() -> page(upcoming));
  }

  private FormPage page(UpcomingBusiness upcoming) {
    Link group = Link.to(upcoming.rules().body().name(), BodyPage.url(upcoming.caller(), body));
    return new FormPage(
        "meetings/business/form.vm",
        MeetingPage.subpage(upcoming.caller(), group, TITLE),
        new ItemForm.View(
            group.text(),
            TITLE,
            group.href(),
            ItemForm.kinds(upcoming.rules()),
            /* asksPublic= */ false,
            /* asksReference= */ true));
  }
}
