package org.candour.web.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.casework.Casework;
import org.candour.casework.cases.PaperView;
import org.candour.casework.request.Caller;
import org.candour.edge.Heavy;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Shows a review's paper, compiled from the answers given. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/papers/{paper}")
@Controller
@RequestScoped
public class PaperController {
  private static final int NOT_FOR_THEM = Response.Status.FORBIDDEN.getStatusCode();

  @Inject Casework casework;
  @Inject Pages pages;

  @GET
  @Heavy
  public Response show(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @PathParam("review") String review,
      @PathParam("paper") String paper,
      @Context SecurityContext security) {
    PaperView view =
        casework
            .cases()
            .paper(PageCallers.who(partnership, security), reference, review, paper)
            .orElseThrow(NotFoundException::new);
    Caller caller = view.view().caller();
    if (view.paper().isEmpty()) {
      return CaseHead.declareFirst(caller, view.view(), null);
    }
    PaperPage shown = PaperPage.of(view, view.paper().get(), CaseHead.of(view.view(), "/papers"));
    Page page = CaseHead.below(view.view(), shown.paper().name());
    return pages.show(
        shown.paper().restricted() ? NOT_FOR_THEM : 200, "cases/paper.vm", page, shown);
  }
}
