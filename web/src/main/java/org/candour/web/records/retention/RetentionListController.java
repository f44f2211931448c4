package org.candour.web.records.retention;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.records.retention.RetentionService;
import org.candour.application.records.retention.RetentionView;
import org.candour.application.reporting.history.HistoryService;
import org.candour.web.common.AbstractController;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;

/**
 * Lists the records past their retention period. Responds with 404 to users outside the business
 * unit.
 */
@Path("p/{partnership}/retention")
@Controller
@RequestScoped
public class RetentionListController extends AbstractController {
  @Inject RetentionService retentionService;
  @Inject HistoryService historyService;

  @GET
  public Response list() {
    Caller caller = caller();
    RetentionView.Listed all =
        retentionService.list(caller.user()).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        "retention/list.vm",
        Page.of(caller, MenuSection.SETTINGS, RetentionListPage.TITLE),
        RetentionListPage.of(all, historyService.countDueForDisposal(caller.user()), caller));
  }
}
