package org.candour.web.cases.underway;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.domain.journal.EntryFlag;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.reviews.commission.ReviewerPanel;

/** Confirms that a review already under way was added, and offers what comes next. */
@Path("p/{partnership}/cases/{reference}/added")
public class ReviewAddedController extends AbstractPageController {

  /** View model of the confirmation. */
  public record View(
      String base,
      String reference,
      String caseUrl,
      List<ReviewerPanel.Uninvited> reviewers,
      List<Link> types) {}

  @GET
  public Response show() {
    CaseView view = openCase();
    Caller caller = view.caller();
    String caseUrl = CaseHeader.url(caller, view.reference());
    require(caller.canManageCases());
    if (view.history().stream().noneMatch(entry -> entry.verdict().has(EntryFlag.Kind.OUTSIDE))) {
      return PageResponses.redirectTo(caseUrl);
    }
    return PageResponses.show(
        "cases/underway/added.vm",
        Page.of(caller, MenuSection.CASES, "Review added"),
        new View(
            Urls.of("p", partnership),
            view.reference(),
            caseUrl,
            ReviewerPanel.uninvited(view, view.assessment().reviews().get(0)),
            UnderWayController.links(caller, "")));
  }
}
