package org.candour.web.letters;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.web.cases.CaseHead;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Lists the letters that can be generated from a case. */
@Path("p/{partnership}/cases/{reference}/letters")
@Controller
@RequestScoped
public class LettersController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @GET
  public Response letters(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @Context SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, security);
    return casework
        .letters()
        .of(view.caller().who(), reference)
        .map(
            its ->
                pages.show(
                    "letters/letters.vm", CaseHead.below(view, "Letters"), LettersPage.of(its)))
        .orElseGet(() -> Pages.goTo(CaseHead.address(view.caller(), view.reference())));
  }
}
