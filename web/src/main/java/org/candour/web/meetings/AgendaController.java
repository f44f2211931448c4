package org.candour.web.meetings;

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
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.meetings.MeetingView;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.rule.Reason;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/** Puts a review's decision on the agenda of an existing or a new meeting. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/plan-meeting")
@Controller
@RequestScoped
public class AgendaController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("review")
  String review = "";

  @PathParam("step")
  String step = "";

  @GET
  public Response form(@Context SecurityContext security) {
    return show(200, open(security), Submitted.nothing(), List.of());
  }

  @POST
  @AtMost(SentForm.NARRATIVES)
  public Response plan(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    CaseView view = open(security);
    Caller caller = view.caller();
    Submitted said = new Submitted(form);
    AgendaForm filled = filled(view, said);
    if (!filled.wrong().isEmpty()) {
      return show(422, view, said, filled.wrong());
    }
    if (filled.proposed().asks(said)) {
      return show(200, view, said, List.of());
    }
    return OutcomePage.of(
        listed(caller.who(), filled, TermsFields.terms(said)),
        now ->
            Pages.goTo(
                MeetingPage.address(now.caller(), filled.body(), now.standing().meeting()),
                Done.LISTED),
        (status, reasons) -> again(status, security, said, reasons));
  }

  /**
   * Adds the item. A new meeting is created together with its item, so that a refusal leaves no
   * empty meeting behind.
   */
  private Outcome<MeetingView> listed(Who who, AgendaForm filled, Terms terms) {
    return filled.called()
        ? casework
            .meetings()
            .call(
                who,
                new Command.CallMeeting(filled.body(), filled.startsAt(), filled.mode()),
                filled.item(),
                terms)
        : casework.meetings().on(who, filled.body(), filled.meeting(), filled.item(), terms);
  }

  private Response again(
      int status, SecurityContext security, Submitted said, List<Reason> reasons) {
    return show(status, open(security), said, reasons.stream().map(AgendaForm::wrong).toList());
  }

  private Response show(int status, CaseView view, Submitted said, List<FieldError> wrong) {
    return pages.show(
        status,
        "meetings/agenda.vm",
        CaseHead.below(view, "Set the meeting").failing(!wrong.isEmpty()),
        filled(view, said).page(wrong));
  }

  private AgendaForm filled(CaseView view, Submitted said) {
    return AgendaForm.of(
            view, view.caller(), review, step, casework.lists().meetings(view.caller().who()), said)
        .map(
            form ->
                form.knowing(
                    days -> casework.meetings().proposed(view.caller().who(), form.item(), days)))
        .orElseThrow(NotFoundException::new);
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }
}
