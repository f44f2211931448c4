package org.candour.web.records.audittrail;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.records.audittrail.AuditTrailService;
import org.candour.application.records.audittrail.RefusedCommandView;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;

/** Shows a partnership's refused commands to the business unit and the scrutineer. */
@Path("p/{partnership}/refusals")
public class RefusalsController extends AbstractPageController {
  @Inject AuditTrailService auditTrailService;

  @GET
  public Response show(@QueryParam("page") @DefaultValue("1") int page) {
    Caller caller = caller();
    ListRows.Page<RefusedCommandView> refused =
        found(auditTrailService.refusals(caller.user(), Math.max(1, page)));
    return PageResponses.show(
        "audittrail/refusals.vm",
        Page.of(caller, MenuSection.SCRUTINY, "Refused actions")
            .withBreadcrumbs(Link.to("Exceptions", Urls.of("p", partnership, "scrutiny"))),
        RefusalsPage.of(refused, caller));
  }
}
