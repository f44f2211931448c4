package org.candour.web.cases.returns;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.store.ReadKind;
import org.candour.domain.criteria.Value;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Pager;

/**
 * Shows the chronology submitted with an entry, to any user who may read that entry. That of a
 * current return is shown with the return instead.
 */
@Path("p/{partnership}/cases/{reference}/history/{place: \\d{1,9}}/chronology")
public class SentChronologyController extends AbstractPageController {
  private static final int SIZE = 250;

  /** View model of one page of the chronology. */
  public record SentPage(
      CaseHeader head,
      String label,
      String from,
      String message,
      String workbook,
      List<String> heads,
      List<List<String>> rows,
      Pager pager) {}

  @GET
  public Response show(
      @PathParam("place") long sequence, @QueryParam("page") @DefaultValue("1") int page) {
    CaseView view = openCase(ReadKind.HISTORY);
    String address = CaseHeader.url(view.caller(), reference);
    if (!view.toDeclare().isEmpty()) {
      return PageResponses.redirectTo(address + "/declare");
    }
    Optional<AgencyReturn> agencyReturn =
        AgencyReturn.in(view.assessment()).stream()
            .filter(
                found ->
                    !found.review().type().isOfCase()
                        && found
                            .submission(Journal.of(view.history()))
                            .filter(sent -> sent.sequence() == sequence)
                            .isPresent())
            .findFirst()
            .filter(
                found ->
                    view.reads(found.review().review())
                        || view.caller().agencies().contains(found.agency()));
    if (agencyReturn.isPresent()) {
      return PageResponses.redirectTo(ReturnUrls.of(view, agencyReturn.get()));
    }
    return SentChronology.at(view, sequence)
        .map(
            sentChronology ->
                PageResponses.show(
                    "returns/sent.vm",
                    CaseHeader.subpage(view, sentChronology.field().label()),
                    page(
                        sentChronology,
                        Math.max(1, page),
                        address + "/history/" + sequence + "/chronology")))
        .orElseGet(() -> PageResponses.redirectTo(address + "/history"));
  }

  private static SentPage page(SentChronology sentChronology, int page, String address) {
    List<Map<String, Value>> all = sentChronology.entries();
    int from = Math.min(all.size(), (page - 1) * SIZE);
    List<List<String>> rows =
        all.subList(from, Math.min(all.size(), from + SIZE)).stream()
            .map(entry -> ChronologyPage.cells(sentChronology.field(), entry))
            .toList();
    return new SentPage(
        CaseHeader.of(sentChronology.view(), "/history"),
        sentChronology.field().label(),
        sentChronology.view().formatter().title(sentChronology.entry())
            + ", "
            + sentChronology.entry().metadata().happened().displayText(),
        sentChronology.field().displayText(sentChronology.value()),
        address + "/workbook",
        sentChronology.field().parts().stream().map(part -> part.field().label()).toList(),
        rows,
        Pager.of(new ListRows.Page<>(rows, page, SIZE, all.size()), address + "?page="));
  }
}
