package org.candour.web.work.worklist;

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
import java.time.Instant;
import java.util.List;
import org.candour.application.Casework;
import org.candour.application.common.request.Caller;
import org.candour.application.work.home.HomeView;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;

/** Lists what is waiting for the user's signature, approval or confirmation. */
@Path("p/{partnership}/approvals")
@Controller
@RequestScoped
public class ApprovalsController {
  @Inject Casework casework;

  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;
  @Inject PageClock clock;

  /**
   * View model for the approvals page.
   *
   * @param decisions endorsements and individual decisions in cases
   * @param documents reports, minutes, policy changes and other records
   */
  public record ApprovalsPage(List<TaskLine> decisions, List<Link> documents) {}

  @GET
  public Response show(
      @PathParam("partnership") String partnership, @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    HomeView.Pending pending =
        casework.home().approvals(caller.who()).orElseThrow(NotFoundException::new);
    Instant at = clock.instant();
    return pages.show(
        "worklist/approvals.vm",
        Page.of(caller, MenuSection.APPROVALS, "Approvals"),
        new ApprovalsPage(
            pending.approvals().stream().map(task -> TaskLine.of(task, caller, at)).toList(),
            AttentionLinks.approvals(
                caller,
                pending,
                casework
                    .home()
                    .documentApprovals(caller.who())
                    .orElseThrow(NotFoundException::new))));
  }
}
