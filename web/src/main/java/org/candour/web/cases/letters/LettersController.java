package org.candour.web.cases.letters;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.letters.LetterService;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;

/** Lists the letters that can be generated from a case. */
@Path("p/{partnership}/cases/{reference}/letters")
@Controller
@RequestScoped
public class LettersController extends AbstractController {
  @Inject LetterService letterService;

  @GET
  public Response letters() {
    CaseView view = openCase();
    return letterService
        .of(view.caller().user(), reference)
        .map(
            lettersView ->
                PageResponses.show(
                    "letters/letters.vm",
                    CaseHeader.subpage(view, "Letters"),
                    LettersPage.of(lettersView)))
        .orElseGet(() -> PageResponses.redirectTo(CaseHeader.url(view.caller(), view.reference())));
  }
}
