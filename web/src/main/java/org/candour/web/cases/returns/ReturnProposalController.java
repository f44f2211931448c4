package org.candour.web.cases.returns;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnRights;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.text.FrameworkNames;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The forms on which an agency's contact asks for more time, or proposes a colleague. */
@Path(AbstractReturnController.PATH + "/{proposal: more-time|colleague}")
public class ReturnProposalController extends AbstractReturnController {
  private static final Control<LocalDate> UNTIL =
      Control.date("until", "The date").required("Enter the date you can send it by");
  private static final Control<String> REASON = Control.narrative(ReturnEvent.REASON, "The reason");
  private static final Control<String> NAME =
      Control.text(ReturnEvent.ColleagueProposed.COLLEAGUE).required("Enter your colleague’s name");
  private static final Control<String> EMAIL =
      Control.text(ReturnEvent.ColleagueProposed.EMAIL)
          .required("Enter your colleague’s work email address");
  private static final Control<String> TELEPHONE =
      Control.text(ReturnEvent.ColleagueProposed.TELEPHONE);

  @PathParam("proposal")
  String proposal = "";

  /**
   * View model of both forms.
   *
   * @param accessUrl where the user can add a colleague who has an account; empty if they cannot
   */
  public record View(
      String agency, String due, String action, String back, String accessUrl, boolean ofAction) {}

  @GET
  public Response form() {
    CaseView view = open();
    return find(view).status().isOwed()
        ? flow(view).show()
        : PageResponses.redirectTo(ReturnUrls.form(view, find(view)));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response propose(FormData data) {
    CaseView view = open();
    return flow(view)
        .submit(
            data,
            options -> changes.change(user(), reference, command(data), options),
            backUrl(view),
            FlashMessage.PROPOSAL_SENT);
  }

  private CaseView open() {
    CaseView view = openCase();
    require(new ReturnRights(view.caller(), find(view)).canPropose());
    return view;
  }

  /** In a matter, such as a self-assessment, the request's page shows what has been asked. */
  private String backUrl(CaseView view) {
    return view.assessment().matter().isPresent()
        ? CaseHeader.url(view)
        : ReturnUrls.form(view, find(view));
  }

  private boolean isForMoreTime() {
    return proposal.equals("more-time");
  }

  private ReturnChangeCommand command(FormData data) {
    String reason = REASON.find(data).orElse("");
    return isForMoreTime()
        ? new ReturnChangeCommand.RequestMoreTime(review, step, agency, UNTIL.get(data), reason)
        : new ReturnChangeCommand.ProposeColleague(
            review,
            step,
            agency,
            new NewContact(NAME.get(data), EMAIL.get(data), TELEPHONE.find(data)),
            reason);
  }

  private FormFlow flow(CaseView view) {
    AgencyReturn owed = find(view);
    View model =
        new View(
            FrameworkNames.agency(view.framework(), agency),
            owed.dueDate().map(LondonTime::format).orElse(""),
            ReturnUrls.of(view, owed) + Urls.of(proposal),
            backUrl(view),
            view.accessManagement().canManage()
                ? CaseHeader.url(view.caller(), reference) + "/access"
                : "",
            false);
    return isForMoreTime()
        ? FormFlow.of(
                "returns/more-time.vm",
                CaseHeader.subpage(view, "Ask for more time"),
                form -> model)
            .controls(UNTIL, REASON.required("Enter why you need more time"))
        : FormFlow.of(
                "returns/colleague.vm",
                CaseHeader.subpage(view, "Pass to a colleague"),
                form -> model)
            .controls(NAME, EMAIL, TELEPHONE, REASON);
  }
}
