package org.candour.web.cases.history;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.ReadKind;
import org.candour.application.records.audittrail.AuditTrailService;
import org.candour.web.cases.CaseAccessLogPage;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** Shows a case's access log to the business unit and the scrutineer. */
@Path("p/{partnership}/cases/{reference}/readings")
public class CaseAccessLogController extends AbstractPageController {
  @Inject AuditTrailService auditTrailService;

  @GET
  public Response show(@QueryParam("page") @DefaultValue("1") int page) {
    ListRows.Page<ListRows.AccessLogRow> rows =
        found(auditTrailService.accessLog(user(), reference, Math.max(1, page)));
    CaseView view = openCase(ReadKind.READINGS);
    return PageResponses.show(
        "cases/readings.vm",
        CaseHeader.subpage(view, view.title() + ": access log"),
        CaseAccessLogPage.of(view, rows));
  }
}
