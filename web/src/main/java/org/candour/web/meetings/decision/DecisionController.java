package org.candour.web.meetings.decision;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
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
import org.candour.casework.meetings.MeetingView;
import org.candour.edge.AtMost;
import org.candour.engine.meetings.MeetingStanding.ItemStanding;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormStage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.look.LooksFirst;
import org.candour.web.meetings.MeetingPage;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/**
 * Decides an item at a meeting: choose the option, enter the answers and votes, check them and
 * submit.
 */
@Path("p/{partnership}/meetings/{body}/{meeting}/items/{item}")
@Controller
@RequestScoped
public class DecisionController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @PathParam("item")
  String item = "";

  @GET
  public Response form(
      @QueryParam("option") @DefaultValue("") String option,
      @QueryParam("basis") @DefaultValue("") String basis,
      @QueryParam("stage") @DefaultValue("") String stage,
      @Context SecurityContext security) {
    MultivaluedMap<String, String> begun = new MultivaluedHashMap<>();
    begun.putSingle("option", option);
    begun.putSingle("basis", basis);
    Submitted said = new Submitted(begun);
    DecisionForm form = form(security, said);
    if (!stage.isEmpty() && !form.isChosen()) {
      return show(422, form, DecisionStage.CHOOSE, List.of(DecisionForm.notChosen()));
    }
    return show(
        200, form, form.isChosen() ? DecisionStage.ANSWER : DecisionStage.CHOOSE, List.of());
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Submitted said = new Submitted(sent);
    DecisionForm form = form(security, said);
    List<FieldError> wrong = form.wrong();
    FormStage at = FormStage.of(said, wrong);
    if (at != FormStage.SEND) {
      DecisionStage stage = at == FormStage.CHECK ? DecisionStage.CHECK : DecisionStage.ANSWER;
      return show(wrong.isEmpty() ? 200 : 422, form, stage, wrong);
    }
    if (!TermsFields.restsOnWhatWasSeen(said)) {
      return show(428, form, DecisionStage.ANSWER, List.of(TermsFields.unseen()));
    }
    return OutcomePage.of(
        casework
            .meetings()
            .on(
                PageCallers.who(partnership, security),
                body,
                meeting,
                form.command(),
                TermsFields.terms(said)),
        done -> Pages.goTo(MeetingPage.address(done.caller(), body, meeting), Done.DECIDED),
        (status, reasons) -> {
          DecisionForm again = form(security, said);
          return show(
              status, again, DecisionStage.ANSWER, reasons.stream().map(again::wrong).toList());
        });
  }

  @GET
  @Path("disagree")
  public Response disagreement(@Context SecurityContext security) {
    return show(200, form(security, Submitted.nothing()), DecisionStage.DISAGREE, List.of());
  }

  @POST
  @AtMost(SentForm.NARRATIVES)
  @Path("disagree")
  public Response disagree(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Submitted said = new Submitted(sent);
    DecisionForm form = form(security, said);
    if (!form.wrongWithDisagreement().isEmpty()) {
      return show(422, form, DecisionStage.DISAGREE, form.wrongWithDisagreement());
    }
    if (!TermsFields.restsOnWhatWasSeen(said)) {
      return show(428, form, DecisionStage.DISAGREE, List.of(TermsFields.unseen()));
    }
    return OutcomePage.of(
        casework
            .meetings()
            .on(
                PageCallers.who(partnership, security),
                body,
                meeting,
                form.disagreement(),
                TermsFields.terms(said)),
        done -> Pages.goTo(MeetingPage.address(done.caller(), body, meeting), Done.DISAGREED),
        (status, reasons) -> {
          DecisionForm again = form(security, said);
          return show(
              status, again, DecisionStage.DISAGREE, reasons.stream().map(again::wrong).toList());
        });
  }

  private Response show(
      int status, DecisionForm form, DecisionStage stage, List<FieldError> wrong) {
    DecisionPage page = form.page(wrong);
    return pages.show(
        status,
        "meetings/decision/" + stage.template(),
        MeetingPage.below(form.meeting().caller(), form.meeting(), page.step())
            .failing(!wrong.isEmpty()),
        page);
  }

  private DecisionForm form(SecurityContext security, Submitted said) {
    MeetingView at = callers.openMeeting(partnership, body, meeting, security);
    ItemStanding standing = at.standing().item(item).orElseThrow(NotFoundException::new);
    String reference =
        at.cases().containsKey(standing.caseId())
            ? at.cases().get(standing.caseId()).reference()
            : "";
    CaseView view = callers.openCase(partnership, reference, security);
    return DecisionForm.of(at, standing, view, view.caller(), said)
        .orElseThrow(NotFoundException::new);
  }
}
