package org.candour.web.returns;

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
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.casework.Casework;
import org.candour.casework.access.AccessView.AgencyAnswers;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.edge.AtMost;
import org.candour.engine.progress.ReviewStanding;
import org.candour.rule.Reason;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.jspecify.annotations.Nullable;

/** Requests returns from agencies, and reminds those that have not answered. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/agencies")
@Controller
@RequestScoped
public class AgenciesController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("review")
  String review = "";

  @GET
  public Response form(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    return show(200, open(security), Submitted.nothing(), List.of(), done);
  }

  /** Asks or reminds the agencies, according to the {@code do} field. */
  @POST
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    CaseView view = open(security);
    Submitted said = new Submitted(form);
    AgenciesForm filled = new AgenciesForm(review, said.text("step"), said);
    boolean reminds = said.is("do", "remind");
    List<FieldError> wrong = reminds ? List.of() : filled.wrong();
    if (!wrong.isEmpty()) {
      return show(422, view, said, wrong, null);
    }
    Command.OnCase command =
        reminds ? filled.remind(missing(view, said.text("step"))) : filled.ask();
    return OutcomePage.of(
        casework.cases().on(view.caller().who(), reference, command, TermsFields.terms(said)),
        now ->
            Pages.goTo(
                CaseHead.address(view.caller(), reference)
                    + Addresses.of("reviews", review, "agencies"),
                reminds ? Done.REMINDED : Done.AGENCIES),
        (status, reasons) ->
            show(
                status,
                open(security),
                said,
                reasons.stream().map(AgenciesController::wrong).toList(),
                null));
  }

  private static FieldError wrong(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason,
        Set.of(AgenciesForm.UNTIL, AgenciesForm.WHY, AgenciesForm.WORDS).contains(field)
            ? field
            : AgenciesForm.AGENCIES);
  }

  private Set<String> missing(CaseView view, String step) {
    return steps(view, List.of()).stream()
        .filter(one -> one.step().equals(step))
        .flatMap(one -> one.rows().stream())
        .filter(AskedStep.Row::missing)
        .map(AskedStep.Row::agency)
        .collect(Collectors.toSet());
  }

  private List<AskedStep> steps(CaseView view, List<AgencyAnswers> contacts) {
    return AskedStep.of(
        view,
        its(view),
        contacts,
        casework.returns().told(view.caller().who(), reference),
        casework.now());
  }

  private ReviewStanding its(CaseView view) {
    return view.assessment().review(review).orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status, CaseView view, Submitted said, List<FieldError> wrong, @Nullable String done) {
    List<AgencyAnswers> contacts = casework.access().contacts(view.caller().who(), reference);
    return pages.show(
        status,
        "returns/ask.vm",
        CaseHead.below(
                view, view.caller().runs() ? "Ask the agencies" : "What the agencies answered")
            .failing(!wrong.isEmpty())
            .saying(Done.words(done)),
        AgenciesPage.of(view, its(view), steps(view, contacts), contacts, said, wrong));
  }

  private CaseView open(SecurityContext security) {
    CaseView view = callers.openCase(partnership, reference, security);
    if (!view.reads(review)) {
      throw new NotFoundException();
    }
    return view;
  }
}
