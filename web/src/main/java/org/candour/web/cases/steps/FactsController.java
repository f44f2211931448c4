package org.candour.web.cases.steps;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/**
 * Lets the user add to a case's known facts. Nothing is overwritten: each save appends a journal
 * entry.
 */
@Path("p/{partnership}/cases/{reference}/facts")
@Controller
@RequestScoped
public class FactsController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @GET
  public Response form(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @Context SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, security);
    return show(200, view, Submitted.nothing(), List.of());
  }

  @POST
  @AtMost(SentForm.NARRATIVES)
  public Response save(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      MultivaluedMap<String, String> form,
      @Context SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, security);
    Caller caller = view.caller();
    Submitted said = new Submitted(form);
    FactsForm filled = new FactsForm(view, caller, said);
    if (!filled.wrong().isEmpty()) {
      return show(filled.overtaken().isEmpty() ? 422 : 409, view, said, filled.wrong());
    }
    return OutcomePage.of(
        casework
            .cases()
            .on(
                caller.who(),
                reference,
                new Command.RecordFacts(filled.changed()),
                TermsFields.terms(said)),
        now -> Pages.goTo(CaseHead.address(caller, reference), Done.FACTS),
        (status, reasons) ->
            show(status, view, said, reasons.stream().map(filled::wrong).toList()));
  }

  private Response show(int status, CaseView view, Submitted said, List<FieldError> wrong) {
    return pages.show(
        status,
        "cases/steps/facts.vm",
        CaseHead.below(view, "What is known of the case").failing(!wrong.isEmpty()),
        new FactsForm(view, view.caller(), said).page(wrong));
  }
}
