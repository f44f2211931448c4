package org.candour.web.records.retention;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.application.records.retention.RetentionService;
import org.candour.application.records.retention.RetentionView;
import org.candour.application.reporting.history.HistoryService;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;

/**
 * Lists the records past their retention period. Responds with 404 to users outside the business
 * unit.
 */
@Path("p/{partnership}/retention")
public class RetentionListController extends AbstractPageController {
  @Inject RetentionService retentionService;
  @Inject HistoryService historyService;

  @GET
  public Response list() {
    Caller caller = caller();
    RetentionView.Listed all = found(retentionService.list(caller.user()));
    return PageResponses.show(
        "retention/list.vm",
        Page.of(caller, MenuSection.SETTINGS, RetentionListPage.TITLE),
        RetentionListPage.of(all, historyService.countDueForDisposal(caller.user()), caller));
  }
}
