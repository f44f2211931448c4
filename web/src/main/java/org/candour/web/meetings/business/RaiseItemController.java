package org.candour.web.meetings.business;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.UpcomingBusiness;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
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
public class RaiseItemController extends AbstractPageController {

  private static final String TITLE = "Raise an item for the next meeting";

  @Inject BusinessService businessService;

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
    UpcomingBusiness upcoming = found(businessService.upcoming(user(), body));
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
