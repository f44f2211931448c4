package org.candour.web.cases.history;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.overview.CaseOverviewService;
import org.candour.application.common.store.ReadKind;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.HistoryItem;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** Shows a case's History tab, and each entry that the user can read on a page of its own. */
@Path("p/{partnership}/cases/{reference}/history")
public class CaseHistoryController extends AbstractPageController {
  @Inject CaseOverviewService caseOverviewService;

  @GET
  public Response show() {
    CaseOverviewService.CaseHistory history = found(caseOverviewService.history(user(), reference));
    CaseView view = history.view();
    if (!view.toDeclare().isEmpty()) {
      return CaseHeader.redirectToDeclarations(view.caller(), view);
    }
    NotesPanel panel = NotesPanel.of(view, history.notes(), false, LondonTime.dayOf(now()));
    return HistoryTab.flow(view, panel).show();
  }

  @GET
  @Path("{place: \\d{1,9}}")
  public Response entry(@PathParam("place") long sequence) {
    CaseView view = openCase(ReadKind.HISTORY);
    if (!view.toDeclare().isEmpty()) {
      String here = HistoryItem.url(CaseHeader.url(view), sequence);
      return PageResponses.redirectTo(DeclarationLinks.url(view.caller(), view.reference(), here));
    }
    return PageResponses.show(
        "cases/entry.vm",
        CaseHeader.subpage(view, view.title() + ": entry " + sequence),
        found(EntryPage.of(view, sequence)));
  }
}
