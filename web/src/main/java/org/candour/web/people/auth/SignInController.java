package org.candour.web.people.auth;

import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.DemoSignIns;
import org.candour.http.OidcLogin;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.PublicPage;
import org.candour.web.common.Urls;
import org.jspecify.annotations.Nullable;

/** Serves the sign-in page and, in demo mode, signs in as a demo user. */
@Path("")
@PublicPage
public class SignInController extends AbstractPageController {
  @Inject Instance<DemoSignIns> demoSignIns;
  @Inject OidcLogin oidc;
  @Inject BrowserSessionService sessions;

  @GET
  @Path("sign-in")
  public Response form(@QueryParam("to") @Nullable String to) {
    List<DemoSignIns.Person> people = demonstration().map(DemoSignIns::people).orElse(List.of());
    return PageResponses.show(
        people.isEmpty() || oidc.isConfigured() ? "auth/sign-in.vm" : "auth/demo.vm",
        Page.plain("Sign in"),
        SignInPage.of(
            people,
            demonstration().map(DemoSignIns::roles).orElse(List.of()),
            demonstration().map(DemoSignIns::frameworks).orElse(List.of()),
            safeRedirectTarget(to),
            oidc.isConfigured()));
  }

  @POST
  @Path("sign-in")
  @RateLimited(RateLimit.SIGN_IN)
  public Response signIn(
      @FormParam("person") @Nullable String person,
      @FormParam("role") @Nullable String role,
      @FormParam("to") @Nullable String to) {
    if (person == null || !demonstration().map(d -> d.isDemoUser(person)).orElse(false)) {
      throw new NotFoundException();
    }
    String target =
        demonstration()
            .flatMap(demo -> startingPage(demo, person, role))
            .orElse(safeRedirectTarget(to));
    return sessions.begin(request, new PersonId(person), Optional.empty(), target).build();
  }

  private static Optional<String> startingPage(
      DemoSignIns demo, String person, @Nullable String title) {
    return demo.roles().stream()
        .filter(role -> role.personId().equals(person) && role.title().equals(title))
        .findFirst()
        .flatMap(demo::startingPage);
  }

  @GET
  @Path("accessibility")
  public Response accessibility() {
    return PageResponses.show("auth/accessibility.vm", Page.plain("Accessibility statement"), "");
  }

  private Optional<DemoSignIns> demonstration() {
    return demoSignIns.isResolvable()
        ? Optional.of(demoSignIns.get()).filter(DemoSignIns::demonstration)
        : Optional.empty();
  }

  static String safeRedirectTarget(@Nullable String to) {
    return to != null && Urls.isLocalPath(to) ? to : "/";
  }
}
