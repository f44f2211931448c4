package org.candour.web.cases.returns;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.domain.journal.ReturnEvent;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.validation.Journal;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The business unit's answer to an agency that asks for more time or proposes a colleague. */
@Path(AbstractReturnController.PATH + "/proposals/{place: \\d{1,9}}")
public class ProposalAnswerController extends AbstractReturnController {
  private static final Control<String> ANSWER =
      Control.choice("answer", List.of("agree", "date", "decline"), "Select your answer");
  private static final Control<LocalDate> UNTIL =
      Control.date("until", "The due date")
          .required("Enter the due date")
          .onlyIf(data -> data.is("answer", "date"));
  private static final Control<String> REASON = Control.narrative(ReturnEvent.REASON, "The reason");

  @PathParam("place")
  long place;

  public record View(String caseTitle, ProposalCard proposal, String meeting, String cancelUrl) {}

  @GET
  public Response form() {
    CaseView view = openCase();
    ReturnProposal proposal = proposal(view);
    return proposal.isPending()
        ? flow(view, proposal).show()
        : PageResponses.redirectTo(ReturnUrls.tab(view));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response answer(FormData data) {
    CaseView view = openCase();
    boolean agree = !data.is(ANSWER.name(), "decline");
    return submitForUnit(
        view,
        flow(view, proposal(view)),
        data,
        () ->
            new ReturnChangeCommand.AnswerReturnProposal(
                review,
                step,
                agency,
                place,
                agree,
                UNTIL.find(data),
                REASON.find(data).orElse(""),
                tab.sendsEmail(view.caller())),
        agree ? FlashMessage.RETURN_DUE_DATE : FlashMessage.PROPOSAL_DECLINED);
  }

  /** One that has been replaced is still found, so that answering it is refused with a reason. */
  private ReturnProposal proposal(CaseView view) {
    require(view.caller().canManageCases());
    AgencyReturn of = find(view);
    Journal journal = Journal.of(view.history());
    return ReturnProposal.latest(of, journal).stream()
        .filter(proposal -> proposal.sequence() == place)
        .findFirst()
        .or(
            () ->
                of.entries(journal)
                    .filter(entry -> entry.sequence() == place)
                    .filter(
                        entry ->
                            entry.event() instanceof ReturnEvent.MoreTimeRequested
                                || entry.event() instanceof ReturnEvent.ColleagueProposed)
                    .map(entry -> new ReturnProposal(of, entry, Optional.empty()))
                    .findFirst())
        .orElseThrow(NotFoundException::new);
  }

  static FormFlow flow(CaseView view, ReturnProposal proposal) {
    return FormFlow.of(
            "returns/answer.vm",
            CaseHeader.subpage(view, "Answer an agency’s request"),
            form ->
                new View(
                    CaseHeader.name(view),
                    ProposalCard.of(view, proposal),
                    MoreTimeWarning.of(view, proposal.of()).forAnyDate(),
                    ReturnUrls.tab(view)))
        .controls(ANSWER, UNTIL, REASON);
  }
}
