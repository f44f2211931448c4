package org.candour.web.records.retention;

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
import org.candour.application.records.retention.RetentionView;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.jspecify.annotations.Nullable;

/**
 * Lists the records past their retention period. Responds with 404 to users outside the business
 * unit.
 */
@Path("p/{partnership}/retention")
@Controller
@RequestScoped
public class RetentionListController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @GET
  public Response list(
      @PathParam("partnership") String partnership,
      @QueryParam("done") @Nullable String done,
      @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    RetentionView.Listed all =
        casework.retention().list(caller.who()).orElseThrow(NotFoundException::new);
    return pages.show(
        "retention/list.vm",
        Page.of(caller, MenuSection.CASES, RetentionListPage.TITLE)
            .withBanner(FlashMessage.textFor(done)),
        RetentionListPage.of(all, casework.history().countDueForDisposal(caller.who()), caller));
  }
}
