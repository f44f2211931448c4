package org.candour.web.cases.history;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.overview.CaseOverviewService;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;

/** Shows a case's History tab. */
@Path("p/{partnership}/cases/{reference}/history")
@Controller
@RequestScoped
public class CaseHistoryController extends AbstractController {
  @Inject CaseOverviewService caseOverviewService;

  @GET
  public Response show() {
    CaseOverviewService.CaseHistory history =
        caseOverviewService.history(user(), reference).orElseThrow(NotFoundException::new);
    CaseView view = history.view();
    if (!view.toDeclare().isEmpty()) {
      return CaseHeader.redirectToDeclarations(view.caller(), view);
    }
    NotesPanel panel = NotesPanel.of(view, history.notes(), false, LondonTime.dayOf(now()));
    return HistoryTab.flow(view, panel).show();
  }
}
