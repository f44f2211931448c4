package org.candour.web.cases.history;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.store.ReadKind;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.cases.HistoryItem;
import org.candour.web.cases.HistoryPage;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.ReasonView;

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

  /**
   * View model of one entry of a case's history, such as the referral or a decision.
   *
   * @param withheld the reasons why some of its answers are hidden from the reader
   * @param inHistory the URL of its line in the history
   */
  public record EntryPage(
      CaseHeader head, HistoryItem entry, List<ReasonView> withheld, String inHistory) {
    /** Empty if the case has no such entry that the reader can see. */
    static Optional<EntryPage> of(CaseView view, long sequence) {
      List<ReasonView> withheld =
          view.redacted().contains(sequence) ? ReasonView.of(view.withheld()) : List.of();
      return new CasePageFactory(view)
          .event(sequence)
          .map(
              entry ->
                  new EntryPage(
                      CaseHeader.of(view, "/history"),
                      entry,
                      withheld,
                      HistoryPage.url(view, sequence)));
    }
  }
}
