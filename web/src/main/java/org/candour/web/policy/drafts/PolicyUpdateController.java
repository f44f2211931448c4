package org.candour.web.policy.drafts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.common.request.Caller;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;

/** Shows what a newer bundled version would change, before it is taken as a draft. */
@Path("p/{partnership}/policy/update")
@Controller
@RequestScoped
public class PolicyUpdateController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response show(
      @PathParam("partnership") String partnership, @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    if (!casework.drafts().maySeeDrafts(caller.who())) {
      throw new NotFoundException();
    }
    boolean draftOpen = casework.drafts().open(caller.who()).isPresent();
    return pages.show(
        "policy/drafts/update.vm",
        PolicyUrls.page(caller, "Policy update"),
        casework
            .policyUpdates()
            .offer(caller.who())
            .map(offer -> PolicyUpdatePage.of(caller, offer, draftOpen))
            .orElseGet(PolicyUpdatePage::none));
  }
}
