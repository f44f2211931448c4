package org.candour.web.cases;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.PaperView;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;

/** Shows a review's paper, compiled from the answers given. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/papers/{paper}")
public class PaperController extends AbstractPageController {
  private static final int FORBIDDEN = Response.Status.FORBIDDEN.getStatusCode();

  @GET
  @Heavy
  public Response show(@PathParam("paper") String paper) {
    PaperView view = found(caseService.paper(user(), reference, review, paper));
    if (view.paper().isEmpty()) {
      return CaseHeader.redirectToDeclarations(view.view());
    }
    PaperPage shown =
        PaperPage.of(view, view.paper().get(), CaseHeader.of(view.view(), "/documents"));
    Page page = CaseHeader.subpage(view.view(), shown.paper().name());
    return PageResponses.show(
        shown.paper().restricted() ? FORBIDDEN : 200, "cases/paper.vm", page, shown);
  }
}
