package org.candour.web.people.auth;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.people.auth.SessionService;
import org.candour.http.OidcLogin;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.PublicPage;
import org.jspecify.annotations.Nullable;

/** Handles the end of a session: sign-out, both locally and at the OIDC provider, and expiry. */
@Path("")
@PublicPage
public class SignOutController extends AbstractPageController {
  /**
   * Value of the {@code Clear-Site-Data} header. Excludes cookies, because the provider may be on
   * the same site and needs its own to sign the user out.
   */
  private static final String CLEAR_SITE_DATA = "\"cache\", \"storage\"";

  @Inject OidcLogin oidc;
  @Inject SessionService sessions;
  @Inject BrowserSessionService sessioning;

  /**
   * Ends the local session, then sends the browser to the provider's logout URL. Uses an
   * intermediate page because the CSP {@code form-action} directive blocks a redirect to another
   * origin.
   */
  @POST
  @Path("sign-out")
  public Response signOut() {
    Optional<String> ticket = sessioning.end(request);
    Response left = signOutResponse(ticket);
    return Response.fromResponse(left).header("Clear-Site-Data", CLEAR_SITE_DATA).build();
  }

  private Response signOutResponse(Optional<String> ticket) {
    return ticket
        .map(
            t ->
                oidc.logoutUrl(t)
                    .map(
                        logoutUrl ->
                            Response.fromResponse(
                                    PageResponses.show(
                                        "auth/leaving.vm",
                                        Page.plain("Signing out"),
                                        logoutUrl.toString()))
                                .header("Refresh", "0; url=" + logoutUrl)
                                .build())
                    .orElseGet(() -> PageResponses.redirectTo("/signed-out?only=here")))
        .orElseGet(() -> PageResponses.redirectTo("/signed-out"));
  }

  @GET
  @Path("signed-out")
  public Response signedOut(@QueryParam("only") @DefaultValue("") String only) {
    return PageResponses.show(
        "auth/signed-out.vm", Page.plain("You have signed out"), only.equals("here"));
  }

  @GET
  @Path("session-ended")
  public Response ended(
      @QueryParam("to") @Nullable String to, @QueryParam("form") @DefaultValue("") String form) {
    return PageResponses.show(
        "auth/ended.vm",
        Page.plain("Your session has ended"),
        SessionEndedPage.of(sessions.limits(), SignInController.safeRedirectTarget(to), form));
  }
}
