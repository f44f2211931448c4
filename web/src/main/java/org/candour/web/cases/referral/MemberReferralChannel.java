package org.candour.web.cases.referral;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.referral.DraftOwner;
import org.candour.application.cases.referral.ReferralDraftService;
import org.candour.application.cases.referral.ReferralReceipt;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.links.CaseLinkControls;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FormData;

/** A referral by someone who is signed in, which opens a case at once. */
record MemberReferralChannel(
    Caller caller, ReferralDraftService drafts, CaseService caseService, ListService listService)
    implements ReferralChannel {
  @Override
  public DraftOwner.Member owner() {
    return new DraftOwner.Member(caller.user());
  }

  @Override
  public String startUrl() {
    return Urls.inPartnership(caller, "refer");
  }

  @Override
  public boolean offersChoice() {
    return ReviewTypeOption.of(caller, startUrl()).size() != 1;
  }

  @Override
  public Page layout(ReviewType type, String title) {
    return Page.of(caller, type.isAssurance() ? MenuSection.BUSINESS : MenuSection.REFER, title);
  }

  @Override
  public Outcome<ReferralWarnings> check(ReferralForm form) {
    return new Outcome.Done<>(
        new ReferralWarnings(
            earlierReferrals(form),
            caller.canManageCases(),
            caseService.nationalDeadline(
                caller.user(), form.command(), CommandOptionFields.options(form.formData()))));
  }

  @Override
  public Outcome<Response> send(String id, ReferralForm form) {
    return drafts
        .send(
            owner(),
            id,
            form.command(),
            CaseLinkControls.inReferral(form.formData()),
            CommandOptionFields.options(form.formData()))
        .map(sent -> receipt(sent, draftUrl(form.type(), id)));
  }

  /** Returns the pages on which the business unit adds the referral to a case instead. */
  JoiningPages joining(String id, ReferralForm form) {
    String url = draftUrl(form.type(), id);
    JoiningSource source =
        JoiningSource.of(
            url + "/check", url + "/add", CommandOptionFields.options(form.formData()).happened());
    var sent = new SentReferral(form.command(), form.framework(), List.of());
    return new JoiningPages(
        layout(form.type(), "Add this referral to a case"),
        source,
        sent,
        target -> caseService.view(caller.user(), target),
        () ->
            JoiningPages.links(
                source, listService.referredBefore(caller.user(), sent.facts(), sent.relatives())));
  }

  /** The date of receipt is among the draft's answers, so the options come from there. */
  Response join(String id, ReferralForm form, FormData data) {
    return joining(id, form)
        .submit(
            data,
            (chosen, unused) ->
                drafts.addToCase(
                    owner(),
                    id,
                    new ReferralCommand.ReferIntoCase(
                        form.command(), chosen.caseReference(), chosen.people(), chosen.warnings()),
                    CommandOptionFields.options(form.formData())));
  }

  @Override
  public Response receipt(ReferralReceipt receipt, String draftUrl) {
    String home = Urls.inPartnership(caller, "work");
    return caseService
        .view(caller.user(), receipt.reference())
        .map(view -> ReferralForm.confirmation(view, FlashMessage.REFERRED))
        .orElseGet(() -> PageResponses.redirectTo(home, FlashMessage.REFERRED));
  }

  /**
   * Finds earlier referrals that seem to concern the same person, among the cases that the caller
   * can access.
   */
  private List<ReferralWarnings.EarlierReferral> earlierReferrals(ReferralForm form) {
    List<Map<String, Value>> relatives =
        form.family().map(ReferralFamilyForm::relatives).orElse(List.of());
    return listService
        .referredBefore(
            caller.user(),
            form.subjects().map(ReferralSubjectsForm::facts).orElseGet(form::allFacts),
            relatives)
        .stream()
        .map(
            row ->
                new ReferralWarnings.EarlierReferral(
                    row.reference(),
                    CaseHeader.url(caller, row.reference()),
                    LondonTime.format(row.received().day()),
                    row.closureNote(),
                    row.found().equals(Optional.of(ListRows.Found.byRelative())),
                    CaseLinkControls.reasons(caller)))
        .toList();
  }
}
