package org.candour.web.cases.referral;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.referral.ReferralInbox;
import org.candour.application.cases.referral.ReferralInboxService;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.records.privacy.PrivacyNoticeService;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Lists the referrals sent through the public form, declines several at once, and turns the form on
 * or off.
 */
@Path("p/{partnership}/referrals")
public class ReferralInboxController extends AbstractPageController {
  private static final Control<String> TURN =
      Control.choice("turn", List.of("on", "off"), "Select on or off");
  private static final Control<List<String>> SELECTED =
      Control.checkboxes("referrals").required("Select the referrals to decline");
  private static final Control<String> REASON =
      Control.narrative("reason", "The reason").required("Enter the reason");

  @Inject ReferralInboxService inbox;
  @Inject PrivacyNoticeService privacyNotices;

  @GET
  public Response list(
      @QueryParam("show") @DefaultValue("") String show,
      @QueryParam("page") @DefaultValue("") String page,
      @QueryParam("select") @DefaultValue("") String select) {
    ReferralInbox listed =
        load(ReferralInbox.Filter.of(show).orElse(ReferralInbox.Filter.WAITING), page);
    List<String> selected =
        select.equals("all")
            ? listed.items().rows().stream().map(item -> item.row().reference()).toList()
            : List.of();
    return flow(listed).show(FormData.empty().with(SELECTED.name(), selected));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response submit(@QueryParam("page") @DefaultValue("") String page, FormData data) {
    FormFlow flow = flow(load(ReferralInbox.Filter.WAITING, page));
    return data.is("do", "decline") ? decline(flow, data) : turn(flow, data);
  }

  private Response decline(FormFlow flow, FormData data) {
    return flow.controls(SELECTED, REASON)
        .submit(
            data,
            options ->
                inbox.decline(
                    user(),
                    new PublicReferralCommand.DeclineReferrals(
                        SELECTED.get(data), REASON.get(data)),
                    options),
            left ->
                PageResponses.redirectTo(
                    ReferralUrls.inbox(left.caller()), FlashMessage.REFERRALS_DECLINED));
  }

  private Response turn(FormFlow flow, FormData data) {
    return flow.controls(TURN)
        .submit(
            data,
            options -> inbox.turn(user(), TURN.get(data).equals("on"), options),
            changed ->
                PageResponses.redirectTo(
                    ReferralUrls.inbox(changed.caller()),
                    changed.on() ? FlashMessage.REFERRAL_FORM_ON : FlashMessage.REFERRAL_FORM_OFF));
  }

  private ReferralInbox load(ReferralInbox.Filter filter, String page) {
    int number = page.matches("[1-9][0-9]{0,5}") ? Integer.parseInt(page) : 1;
    return found(inbox.list(user(), filter, number));
  }

  private FormFlow flow(ReferralInbox listed) {
    Page layout = Page.of(listed.caller(), MenuSection.SETTINGS, ReferralInboxPage.TITLE);
    return FormFlow.of(
        "cases/referral/inbox.vm",
        layout,
        form ->
            ReferralInboxPage.of(
                listed, inbox.senders(listed), found(privacyNotices.find(user()))));
  }
}
