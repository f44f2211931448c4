package org.candour.web.people.auth;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.PendingInvitationService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.people.admin.AccountProfiles;

/** Shows the invitations to the user's verified address, and emails their links again. */
@Path("invitations")
public class OwnInvitationsController extends AbstractPageController {
  static final String ADDRESS = "/invitations";

  @Inject PendingInvitationService invitations;
  @Inject AccountProfiles profiles;
  @Inject EmailAvailability email;

  /** The page's view model. */
  public record View(
      List<PendingInvitationService.Pending> invitations, boolean canEmail, boolean sent) {}

  @GET
  public Response show(@QueryParam("sent") @DefaultValue("") String sent) {
    List<PendingInvitationService.Pending> pending =
        invitations.find(profiles.of(account(), request));
    boolean canEmail =
        email.hasServer() && pending.stream().anyMatch(invitation -> !invitation.expired());
    return PageResponses.show(
        "auth/invitations.vm",
        Page.plain("Your invitations"),
        new View(pending, canEmail, !sent.isEmpty()));
  }

  @POST
  @RateLimited(RateLimit.SIGN_IN)
  public Response emailAgain() {
    boolean sent = email.hasServer() && invitations.emailAgain(profiles.of(account(), request));
    return PageResponses.redirectTo(sent ? ADDRESS + "?sent=yes" : ADDRESS);
  }
}
