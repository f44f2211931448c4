package org.candour.web.erasure;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.erasure.ErasureScope;
import org.candour.edge.AtMost;
import org.candour.web.cases.CaseHead;
import org.candour.web.erasure.ErasureForm.NextPage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/**
 * Permanently erases answers of one case entry, after the user has chosen them, given a reason and
 * confirmed.
 */
@Path("p/{partnership}/cases/{reference}/history/{place: \\d{1,9}}/erase")
@Controller
@RequestScoped
public class ErasureController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("place")
  long place;

  @GET
  public Response form(@Context SecurityContext security) {
    CaseView view = open(security);
    return new CaseErasure(view, view.caller())
        .form(place, Submitted.nothing())
        .map(form -> show(NextPage.first(), view, form))
        .orElseGet(
            () ->
                new StoredDataForm(
                        casework.erasure(), pages, view.caller(), new ErasureScope.Case(reference))
                    .showEntry(place));
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    CaseView view = open(security);
    Submitted said = new Submitted(sent);
    ErasureForm form = form(view, said);
    Optional<NextPage> next = form.next();
    if (next.isPresent()) {
      return show(next.get(), view, form);
    }
    return OutcomePage.of(
        casework
            .cases()
            .on(view.caller().who(), reference, form.command(), TermsFields.terms(said)),
        done -> Pages.goTo(CaseHead.address(view.caller(), reference) + "/history", Done.ERASED),
        (status, reasons) -> {
          CaseView now = open(security);
          return show(NextPage.against(status, reasons), now, form(now, said));
        });
  }

  private Response show(NextPage next, CaseView view, ErasureForm form) {
    return pages.show(
        next.status(),
        next.template(),
        CaseHead.below(view, "Erase answers").failing(!next.wrong().isEmpty()),
        form.page(
            next,
            command ->
                casework
                    .erasure()
                    .preview(view.caller().who(), new ErasureScope.Case(reference), command)));
  }

  private ErasureForm form(CaseView view, Submitted said) {
    return new CaseErasure(view, view.caller())
        .form(place, said)
        .orElseThrow(NotFoundException::new);
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }
}
