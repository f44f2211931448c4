package org.candour.web.actions;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.edge.AtMost;
import org.candour.time.Civil;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.jspecify.annotations.Nullable;

/** Shows a case's recommendations with their actions, and lets the business unit add more. */
@Path("p/{partnership}/cases/{reference}/actions")
@Controller
@RequestScoped
public class PlanController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public Response plan(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    CaseView view = open(security);
    return pages.show(
        "actions/plan.vm",
        CaseHead.below(view, "Recommendations and actions").saying(Done.words(done)),
        PlanPage.of(
            view,
            casework.actions().ofCase(view.caller().who(), reference),
            Civil.dayOf(casework.now())));
  }

  /** Shows the form, preselecting an existing recommendation if the query names one. */
  @GET
  @Path("add")
  public Response form(
      @QueryParam("recommendation") @Nullable String recommendation,
      @Context SecurityContext security) {
    MultivaluedMap<String, String> begun = new MultivaluedHashMap<>();
    if (recommendation != null) {
      begun.putSingle(AgreeForm.RECOMMENDATION, recommendation);
    }
    return show(200, keeper(security), new Submitted(begun), List.of());
  }

  @POST
  @Path("add")
  @AtMost(SentForm.NARRATIVES)
  public Response add(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    CaseView view = keeper(security);
    Submitted said = new Submitted(form);
    AgreeForm filled = new AgreeForm(said);
    List<FieldError> wrong = filled.wrong();
    if (!wrong.isEmpty()) {
      return show(422, view, said, wrong);
    }
    return OutcomePage.of(
        casework
            .cases()
            .on(view.caller().who(), reference, filled.command(), TermsFields.terms(said)),
        now ->
            Pages.goTo(
                CaseHead.address(view.caller(), view.reference()) + "/actions", Done.RECORDED),
        (status, reasons) ->
            show(status, keeper(security), said, reasons.stream().map(filled::wrong).toList()));
  }

  private Response show(int status, CaseView view, Submitted said, List<FieldError> wrong) {
    return pages.show(
        status,
        "actions/add.vm",
        CaseHead.below(view, "Add recommendations and actions").failing(!wrong.isEmpty()),
        AgreePage.of(
            view, casework.access().contacts(view.caller().who(), view.reference()), said, wrong));
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }

  /**
   * Loads the case for the business unit. Responds with 404 to other users, and if the case has no
   * review.
   */
  private CaseView keeper(SecurityContext security) {
    CaseView view = open(security);
    if (!view.caller().runs() || view.assessment().reviews().isEmpty()) {
      throw new NotFoundException();
    }
    return view;
  }
}
