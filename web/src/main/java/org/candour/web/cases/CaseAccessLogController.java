package org.candour.web.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.store.ReadKind;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;

/** Shows a case's access log to the business unit and the scrutineer. */
@Path("p/{partnership}/cases/{reference}/readings")
@Controller
@RequestScoped
public class CaseAccessLogController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @GET
  public Response show(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @QueryParam("page") @DefaultValue("1") int page,
      @Context SecurityContext security) {
    ListRows.Page<ListRows.AccessLogRow> rows =
        casework
            .auditTrail()
            .accessLog(
                PageCallerResolver.tenantUser(partnership, security), reference, Math.max(1, page))
            .orElseThrow(NotFoundException::new);
    CaseView view = callers.openCase(partnership, reference, ReadKind.READINGS, security);
    return pages.show(
        "cases/readings.vm",
        CaseHeader.subpage(view, view.title() + ": access log"),
        CaseAccessLogPage.of(CaseHeader.of(view, "/readings"), rows));
  }
}
