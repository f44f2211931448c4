package org.candour.web.people.admin;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.people.admin.InvitationLinkService;
import org.candour.application.people.admin.InvitationLinkService.InvitationDetails;
import org.candour.application.people.admin.InvitationLinkService.Standing;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.OidcLogin;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.PublicPage;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/**
 * Handles an invitation link to a partnership. A GET changes nothing, because email clients also
 * open links; the link is consumed by a sign-in that starts here, or by a POST.
 */
@Path("join/{opened}/{secret}")
public class JoinController extends AbstractPageController {
  private static final int GONE = 410;

  @Inject InvitationLinkService invitationLinks;
  @Inject InvitedSignIn invitedSignIn;
  @Inject AccountProfiles profiles;
  @Inject OidcLogin oidc;

  @PathParam("opened")
  String id = "";

  @PathParam("secret")
  String secret = "";

  @GET
  @PublicPage
  @RateLimited(RateLimit.SIGN_IN)
  public Response show() {
    if (principal() == null) {
      return show(invitationLinks.find(id, secret), false);
    }
    PersonId person = account();
    InvitationDetails invited =
        invitationLinks.find(id, secret, person, profiles.of(person, request));
    return invited.status() == Standing.IN ? toWorkList() : show(invited, true);
  }

  @POST
  @RateLimited(RateLimit.SIGN_IN)
  public Response join() {
    PersonId person = account();
    InvitationDetails invited =
        invitationLinks.join(id, secret, person, profiles.of(person, request));
    if (invited.status() == Standing.WAITING) {
      return PageResponses.redirectTo(Urls.of("join", id, secret));
    }
    if (invited.status() == Standing.OPEN) {
      return invited.first()
          ? PageResponses.redirectTo(Urls.of("p", id, "policy", "tasks"))
          : PageResponses.redirectTo(invitedSignIn.landingUrl(id, person), FlashMessage.JOINED);
    }
    if (invited.status() == Standing.IN) {
      return toWorkList();
    }
    // The whole page explains the refusal, so it has no error summary.
    return FormFlow.of(form -> page(invited, true)).reject(FormData.empty(), List.of());
  }

  private Response show(InvitationDetails invited, boolean signedIn) {
    boolean live = invited.status() == Standing.OPEN || invited.status() == Standing.WAITING;
    FormPage page = page(invited, signedIn);
    return PageResponses.show(live ? 200 : GONE, page.template(), page.layout(), page.view());
  }

  private FormPage page(InvitationDetails invited, boolean signedIn) {
    boolean mayRegister =
        !signedIn && invited.status() == Standing.OPEN && oidc.offersRegistration();
    JoinPage page = JoinPage.of(invited, Urls.of("join", id, secret), signedIn, mayRegister);
    return new FormPage("admin/join.vm", Page.plain(page.title()), page);
  }

  /** Where a user goes who has already joined by this link. */
  private Response toWorkList() {
    return PageResponses.redirectTo(Urls.of("p", id, "work"));
  }
}
