package org.candour.web.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.ReadKind;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;

/** Shows a case's deadlines as a chart and as a table. */
@Path("p/{partnership}/cases/{reference}/timeline")
@Controller
@RequestScoped
public class TimelineController {
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @GET
  public Response show(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @Context SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, ReadKind.TIMELINE, security);
    Caller caller = view.caller();
    if (!view.toDeclare().isEmpty()) {
      return CaseHeader.redirectToDeclarations(caller, view, null);
    }
    return pages.show(
        "cases/timeline.vm",
        CaseHeader.subpage(view, view.title() + ": key dates"),
        TimelinePage.of(view, CaseHeader.of(view, "/timeline")));
  }
}
