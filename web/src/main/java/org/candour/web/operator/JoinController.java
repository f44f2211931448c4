package org.candour.web.operator;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.casework.people.AccountProfile;
import org.candour.edge.Broker;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.edge.SessionCookie;
import org.candour.edge.SignIns;
import org.candour.operating.Joining;
import org.candour.operating.Joining.Invited;
import org.candour.operating.Joining.Standing;
import org.candour.signin.Sessions;
import org.candour.tenancy.PersonId;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.WithoutSignIn;

/**
 * Handles an invitation link to a partnership. A GET changes nothing, because email clients also
 * open links; the link is consumed by a POST after sign-in.
 */
@Path("join/{opened}/{secret}")
@Controller
@RequestScoped
public class JoinController {
  private static final int GONE = 410;
  private static final int REFUSED = 422;

  @Inject Joining joining;
  @Inject Pages pages;
  @Inject Sessions sessions;
  @Inject Broker broker;
  @Inject Instance<SignIns> demoUsers;

  @PathParam("opened")
  String id = "";

  @PathParam("secret")
  String secret = "";

  @GET
  @WithoutSignIn
  @Paced(Pace.SIGN_IN)
  public Response show(@Context HttpServletRequest request, @Context SecurityContext security) {
    if (security.getUserPrincipal() == null) {
      return show(joining.find(id, secret), GONE, false);
    }
    PersonId person = PageCallers.person(security);
    return answer(joining.find(id, secret, person, profile(person, request)), GONE);
  }

  @POST
  @Paced(Pace.SIGN_IN)
  public Response join(@Context HttpServletRequest request, @Context SecurityContext security) {
    PersonId person = PageCallers.person(security);
    Invited invited = joining.join(id, secret, person, profile(person, request));
    if (invited.standing() == Standing.WAITING) {
      return Pages.goTo(Addresses.of("join", id, secret));
    }
    if (invited.standing() == Standing.OPEN) {
      return invited.first()
          ? Pages.goTo(Addresses.of("p", id, "policy", "tasks"))
          : Pages.goTo(
              Addresses.of("p", id, "people", "person")
                  + "?who="
                  + Addresses.encoded(person.value()),
              Done.JOINED);
    }
    return answer(invited, REFUSED);
  }

  /** Read from the ID token in the session, so that no readable copy of the address is stored. */
  private AccountProfile profile(PersonId person, HttpServletRequest request) {
    if (demoUsers.isResolvable() && demoUsers.get().invented(person.value())) {
      return AccountProfile.DEMO;
    }
    return SessionCookie.in(request)
        .flatMap(sessions::ticket)
        .map(broker::profile)
        .orElse(AccountProfile.UNKNOWN);
  }

  /**
   * Redirects a user who has already joined by this link to their work list, and otherwise shows
   * the page.
   */
  private Response answer(Invited invited, int otherwise) {
    return invited.standing() == Standing.IN
        ? Pages.goTo(Addresses.of("p", id, "work"))
        : show(invited, otherwise, true);
  }

  private Response show(Invited invited, int otherwise, boolean signedIn) {
    JoinPage page = JoinPage.of(invited, Addresses.of("join", id, secret), signedIn);
    return pages.show(
        invited.standing() == Standing.OPEN || invited.standing() == Standing.WAITING
            ? 200
            : otherwise,
        "operator/join.vm",
        Page.plain(page.title()),
        page);
  }
}
