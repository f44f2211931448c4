package org.candour.web.cases.referral;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.referral.DuplicateReferral;
import org.candour.application.cases.referral.ReferralJoinService;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.rule.Reason;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Adds a duplicate case's referral to the case that is kept, and closes the duplicate. */
@Path("p/{partnership}/cases/{reference}/join")
public class JoinDuplicateController extends AbstractPageController {
  @Inject ReferralJoinService joins;
  @Inject ListService listService;

  @GET
  public Response show(@QueryParam("case") @DefaultValue("") String target) {
    return joins
        .duplicate(user(), reference)
        .map(found -> pages(found).show(target))
        .orElseGet(() -> unavailable(200, FormData.empty()));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response submit(FormData data) {
    return joins
        .duplicate(user(), reference)
        .map(
            found ->
                pages(found)
                    .submit(
                        data,
                        (chosen, options) ->
                            joins.join(
                                user(),
                                new ReferralCommand.JoinDuplicate(
                                    found.view().reference(),
                                    chosen.caseReference(),
                                    chosen.people(),
                                    chosen.warnings()),
                                options)))
        .orElseGet(() -> unavailable(409, data));
  }

  private JoiningPages pages(DuplicateReferral duplicate) {
    JoiningSource source = JoiningSource.of(duplicate);
    SentReferral sent = duplicate.sent();
    return new JoiningPages(
        CaseHeader.subpage(duplicate.view(), "Add this referral to another case"),
        source,
        sent,
        target -> caseService.view(user(), target),
        () ->
            JoiningPages.links(
                source, listService.referredBefore(user(), sent.facts(), sent.relatives())));
  }

  /** Says why the case can no longer join another, and gives back any warnings that were typed. */
  private Response unavailable(int status, FormData data) {
    CaseView view = openCase();
    require(view.canSetAside());
    if (!view.toDeclare().isEmpty()) {
      return CaseHeader.redirectToDeclarations(view);
    }
    Reason reason = found(DuplicateReferral.obstacle(view));
    return PageResponses.show(
        status,
        "cases/referral/notice.vm",
        CaseHeader.subpage(view, "This referral cannot be added to another case"),
        new ReferralNoticePage(
            true,
            reason.message() + reason.remedy().map(" "::concat).orElse(""),
            AddReferralForm.typedWarnings(data).stream()
                .map(text -> new AnswerLine("Safety warning", text))
                .toList(),
            "Back to the case",
            CaseHeader.url(view)));
  }
}
