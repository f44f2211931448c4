package org.candour.web.signin;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.edge.Broker;
import org.candour.signin.Sessions;
import org.candour.web.shared.Page;
import org.candour.web.shared.Pages;
import org.candour.web.shared.WithoutSignIn;
import org.jspecify.annotations.Nullable;

/** Handles the end of a session: sign-out, both locally and at the OIDC provider, and expiry. */
@Path("")
@Controller
@RequestScoped
@WithoutSignIn
public class SessionController {
  /**
   * Value of the {@code Clear-Site-Data} header. Excludes cookies, because the provider may be on
   * the same site and needs its own to sign the user out.
   */
  private static final String KEPT_BY_THE_BROWSER = "\"cache\", \"storage\"";

  @Inject Broker broker;
  @Inject Sessions sessions;
  @Inject Sessioning sessioning;
  @Inject Pages pages;

  /**
   * Ends the local session, then sends the browser to the provider's logout URL. Uses an
   * intermediate page because the CSP {@code form-action} directive blocks a redirect to another
   * origin.
   */
  @POST
  @Path("sign-out")
  public Response signOut(@Context HttpServletRequest request) {
    Optional<String> ticket = sessioning.end(request);
    Response left = left(ticket);
    return Response.fromResponse(left).header("Clear-Site-Data", KEPT_BY_THE_BROWSER).build();
  }

  private Response left(Optional<String> ticket) {
    return ticket
        .map(
            t ->
                broker
                    .farewell(t)
                    .map(
                        there ->
                            Response.fromResponse(
                                    pages.show(
                                        "signin/leaving.vm",
                                        Page.plain("Signing out"),
                                        there.toString()))
                                .header("Refresh", "0; url=" + there)
                                .build())
                    .orElseGet(() -> Pages.goTo("/signed-out?only=here")))
        .orElseGet(() -> Pages.goTo("/signed-out"));
  }

  @GET
  @Path("signed-out")
  public Response signedOut(@QueryParam("only") @DefaultValue("") String only) {
    return pages.show(
        "signin/signed-out.vm", Page.plain("You have signed out"), only.equals("here"));
  }

  @GET
  @Path("session-ended")
  public Response ended(
      @QueryParam("to") @Nullable String to, @QueryParam("form") @DefaultValue("") String form) {
    return pages.show(
        "signin/ended.vm",
        Page.plain("Your session has ended"),
        EndedPage.of(sessions.limits(), SignInController.safe(to), form));
  }
}
