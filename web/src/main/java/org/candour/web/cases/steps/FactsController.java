package org.candour.web.cases.steps;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.request.Caller;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Lets the user add to a case's known facts. Nothing is overwritten: each save appends a journal
 * entry.
 */
@Path("p/{partnership}/cases/{reference}/facts")
@Controller
@RequestScoped
public class FactsController extends AbstractController {
  @Inject CaseService caseService;

  @GET
  public Response form() {
    CaseView view = openCase();
    return view.isLimited() // an asked agency gives what it knows in its return
        ? PageResponses.redirectTo(CaseHeader.url(view.caller(), reference))
        : show(200, view, FormData.empty(), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(FormData formData) {
    CaseView view = openCase();
    Caller caller = view.caller();
    FactsForm factsForm = new FactsForm(view, caller, formData);
    if (!factsForm.errors().isEmpty()) {
      return show(
          factsForm.concurrentEdits().isEmpty() ? 422 : 409, view, formData, factsForm.errors());
    }
    return OutcomePage.of(
        caseService.execute(
            caller.user(),
            reference,
            new ReviewCommand.RecordFacts(factsForm.changed()),
            CommandOptionFields.options(formData)),
        caseView -> PageResponses.redirectTo(CaseHeader.url(caller, reference), FlashMessage.FACTS),
        (status, reasons) ->
            show(status, view, formData, reasons.stream().map(factsForm::errors).toList()));
  }

  private Response show(int status, CaseView view, FormData formData, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "cases/steps/facts.vm",
        CaseHeader.subpage(view, "Case details").failing(!errors.isEmpty()),
        new FactsForm(view, view.caller(), formData).page(errors));
  }
}
