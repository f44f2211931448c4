package org.candour.web.policy.drafts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.PolicyUpdateService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** Shows what a newer bundled version would change, before it is taken as a draft. */
@Path("p/{partnership}/policy/update")
public class PolicyUpdateController extends AbstractPageController {
  @Inject DraftService draftService;
  @Inject PolicyUpdateService policyUpdateService;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response show() {
    Caller caller = caller();
    require(draftService.canSeeDrafts(user()));
    boolean draftOpen = draftService.open(caller.user()).isPresent();
    return PageResponses.show(
        "policy/drafts/update.vm",
        PolicyUrls.page(caller, "Policy update"),
        policyUpdateService
            .offer(caller.user())
            .map(offer -> PolicyUpdatePage.of(caller, offer, draftOpen))
            .orElseGet(PolicyUpdatePage::none));
  }
}
