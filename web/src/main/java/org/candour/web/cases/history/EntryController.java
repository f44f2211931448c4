package org.candour.web.cases.history;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.common.store.ReadKind;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.HistoryItem;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** Shows an entry that the user can read, on a page of its own. */
@Path("p/{partnership}/cases/{reference}/history/{place: \\d{1,9}}")
public class EntryController extends AbstractPageController {
  @GET
  public Response show(@PathParam("place") long sequence) {
    CaseView view = openCase(ReadKind.HISTORY);
    if (!view.toDeclare().isEmpty()) {
      return DeclarationLinks.redirect(view, HistoryItem.url(CaseHeader.url(view), sequence));
    }
    return PageResponses.show(
        "cases/entry.vm",
        CaseHeader.subpage(view, view.title() + ": entry " + sequence),
        found(EntryPage.of(view, sequence)));
  }
}
