package org.candour.web.work.worklist;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.work.home.HomeService;
import org.candour.application.work.home.HomeView;
import org.candour.web.common.AbstractController;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageResponses;

/** Lists what is waiting for the user's signature, approval or confirmation. */
@Path("p/{partnership}/approvals")
@Controller
@RequestScoped
public class ApprovalsController extends AbstractController {
  @Inject HomeService homeService;

  @Inject PageClock clock;

  /**
   * View model for the approvals page.
   *
   * @param decisions endorsements, individual decisions and sign-offs in cases
   * @param documents minutes, policy changes and other records
   */
  public record ApprovalsPage(List<TaskLine> decisions, List<Link> documents) {}

  @GET
  public Response show() {
    Caller caller = caller();
    HomeView.Pending pending =
        homeService.approvals(caller.user()).orElseThrow(NotFoundException::new);
    Instant at = clock.instant();
    return PageResponses.show(
        "worklist/approvals.vm",
        Page.of(caller, MenuSection.APPROVALS, "Approvals"),
        new ApprovalsPage(
            pending.approvals().stream().map(task -> TaskLine.of(task, caller, at)).toList(),
            Stream.concat(
                    AttentionLinks.approvals(
                        caller,
                        pending,
                        homeService
                            .documentApprovals(caller.user())
                            .orElseThrow(NotFoundException::new))
                        .stream(),
                    AttentionLinks.meetingRecords(caller, pending, false).stream())
                .toList()));
  }
}
