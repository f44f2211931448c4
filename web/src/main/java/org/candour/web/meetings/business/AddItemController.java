package org.candour.web.meetings.business;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.BusinessView;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Adds an item of ordinary business to a meeting. */
@Path("p/{partnership}/meetings/{body}/{meeting}/add-item")
public class AddItemController extends AbstractPageController {
  private static final String TITLE = "Add an item";
  private static final Control<String> IN_PUBLIC =
      Control.choice(
          "inPublic", List.of("yes", "no"), "Select whether the item is public or exempt");

  @Inject BusinessService businessService;

  @GET
  public Response form() {
    return flow(open()).show();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response add(FormData sent) {
    BusinessView view = open();
    return flow(view)
        .save(
            sent,
            (data, options) ->
                businessService.execute(user(), body, meeting, ItemForm.add(data), options),
            BusinessPages.meetingUrl(view),
            FlashMessage.ITEM_ADDED);
  }

  private static FormFlow flow(BusinessView view) {
    return ItemForm.flow(() -> page(view)).controls(IN_PUBLIC.onlyIf(data -> view.meetsInPublic()));
  }

  private static FormPage page(BusinessView view) {
    require(view.canContribute());
    return new FormPage(
        "meetings/business/form.vm",
        BusinessPages.layout(view, TITLE),
        new ItemForm.View(
            BusinessPages.caption(view),
            TITLE,
            BusinessPages.meetingUrl(view),
            ItemForm.kinds(view.rules()),
            view.meetsInPublic(),
            /* asksReference= */ true));
  }

  private BusinessView open() {
    return found(businessService.view(user(), body, meeting));
  }
}
