package org.candour.web.cases.letters;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;

/** Lists the letters that can be generated from a case. */
@Path("p/{partnership}/cases/{reference}/letters")
@Controller
@RequestScoped
public class LettersController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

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
            lettersView ->
                pages.show(
                    "letters/letters.vm",
                    CaseHeader.subpage(view, "Letters"),
                    LettersPage.of(lettersView)))
        .orElseGet(() -> PageResponses.redirectTo(CaseHeader.url(view.caller(), view.reference())));
  }
}
