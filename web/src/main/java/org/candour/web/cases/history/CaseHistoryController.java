package org.candour.web.cases.history;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.common.store.ReadKind;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.HistoryPage;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** Shows a case's history. */
@Path("p/{partnership}/cases/{reference}/history")
public class CaseHistoryController extends AbstractPageController {
  @GET
  public Response show(@QueryParam("page") @DefaultValue("1") int page) {
    CaseView view = openCase(ReadKind.HISTORY);
    return view.toDeclare().isEmpty()
        ? PageResponses.show(
            "cases/history.vm",
            CaseHeader.subpage(view, view.title() + ": history"),
            HistoryPage.of(view, page))
        : CaseHeader.redirectToDeclarations(view);
  }
}
