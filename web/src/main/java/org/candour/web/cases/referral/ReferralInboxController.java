package org.candour.web.cases.referral;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.referral.ReferralInbox;
import org.candour.application.cases.referral.ReferralInboxService;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.jspecify.annotations.Nullable;

/** Lists the referrals sent through the public form, and turns the form on or off. */
@Path("p/{partnership}/referrals")
@Controller
@RequestScoped
public class ReferralInboxController extends AbstractController {
  private static final Control<String> TURN =
      Control.choice("turn", List.of("on", "off"), "Select on or off");

  @Inject ReferralInboxService inbox;

  @GET
  public Response list(
      @QueryParam("show") @DefaultValue("") String show,
      @QueryParam("page") @DefaultValue("") String page,
      @QueryParam("done") @Nullable String done) {
    int number = page.matches("[1-9][0-9]{0,5}") ? Integer.parseInt(page) : 1;
    return flow(ReferralInbox.Filter.of(show).orElse(ReferralInbox.Filter.WAITING), number, done)
        .show();
  }

  @POST
  public Response turn(FormData data) {
    return flow(ReferralInbox.Filter.WAITING, 1, null)
        .submit(
            data,
            options -> inbox.turn(user(), TURN.get(data).equals("on"), options),
            changed ->
                PageResponses.redirectTo(
                    ReferralUrls.inbox(changed.caller()),
                    changed.on() ? FlashMessage.REFERRAL_FORM_ON : FlashMessage.REFERRAL_FORM_OFF));
  }

  private FormFlow flow(ReferralInbox.Filter filter, int page, @Nullable String done) {
    ReferralInbox listed = inbox.list(user(), filter, page).orElseThrow(NotFoundException::new);
    Page layout =
        Page.of(listed.caller(), MenuSection.SETTINGS, ReferralInboxPage.TITLE)
            .withBanner(FlashMessage.textFor(done));
    return FormFlow.of(
            form -> new FormPage("cases/referral/inbox.vm", layout, ReferralInboxPage.of(listed)))
        .controls(TURN);
  }
}
