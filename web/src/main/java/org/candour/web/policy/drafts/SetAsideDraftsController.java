package org.candour.web.policy.drafts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.DraftService;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** Lists the drafts that were set aside, with their changes and whether they still seem needed. */
@Path("p/{partnership}/policy/draft/aside")
public class SetAsideDraftsController extends AbstractPageController {
  @Inject DraftService draftService;

  @GET
  public Response show() {
    Caller caller = caller();
    require(draftService.canSeeDrafts(user()));
    return PageResponses.show(
        200,
        "policy/drafts/aside.vm",
        PolicyUrls.belowDraft(caller, SetAsideDraftsPage.TITLE),
        SetAsideDraftsPage.of(
            caller,
            draftService.aside(caller.user()),
            draftService.open(caller.user()).isPresent()));
  }
}
