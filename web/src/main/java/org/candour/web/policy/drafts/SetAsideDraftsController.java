package org.candour.web.policy.drafts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.common.request.Caller;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.jspecify.annotations.Nullable;

/** Lists the drafts that were set aside, with their changes and whether they still seem needed. */
@Path("p/{partnership}/policy/draft/aside")
@Controller
@RequestScoped
public class SetAsideDraftsController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @GET
  public Response show(
      @PathParam("partnership") String partnership,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    if (!casework.drafts().maySeeDrafts(caller.who())) {
      throw new NotFoundException();
    }
    return pages.show(
        200,
        "policy/drafts/aside.vm",
        PolicyUrls.belowDraft(caller, SetAsideDraftsPage.TITLE)
            .withBanner(FlashMessage.textFor(done)),
        SetAsideDraftsPage.of(
            caller,
            casework.drafts().aside(caller.who()),
            casework.drafts().open(caller.who()).isPresent()));
  }
}
