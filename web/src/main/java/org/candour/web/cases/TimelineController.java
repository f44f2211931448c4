package org.candour.web.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.ReadKind;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;

/** Shows a case's deadlines as a chart and as a table. */
@Path("p/{partnership}/cases/{reference}/timeline")
@Controller
@RequestScoped
public class TimelineController extends AbstractController {

  @GET
  public Response show() {
    CaseView view = openCase(ReadKind.TIMELINE);
    Caller caller = view.caller();
    if (!view.toDeclare().isEmpty()) {
      return CaseHeader.redirectToDeclarations(caller, view, null);
    }
    return PageResponses.show(
        "cases/timeline.vm",
        CaseHeader.subpage(view, view.title() + ": key dates"),
        TimelinePage.of(view, CaseHeader.of(view, "/timeline")));
  }
}
