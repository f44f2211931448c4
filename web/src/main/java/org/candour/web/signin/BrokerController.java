package org.candour.web.signin;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.edge.Broker;
import org.candour.edge.NotSignedIn;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.edge.ScopeRefusedException;
import org.candour.tenancy.PersonId;
import org.candour.web.shared.Page;
import org.candour.web.shared.Pages;
import org.candour.web.shared.WithoutSignIn;
import org.jspecify.annotations.Nullable;

/**
 * Handles the OpenID Connect sign-in flow: the redirect to the provider and the callback from it.
 */
@Path("")
@Controller
@RequestScoped
@WithoutSignIn
public class BrokerController {
  private static final Logger LOG = Logger.getLogger(BrokerController.class.getName());

  @Inject Broker broker;
  @Inject Sessioning sessions;
  @Inject Pages pages;

  @GET
  @Path("sign-in/go")
  public Response depart(@QueryParam("to") @Nullable String to) {
    demandBroker();
    try {
      Broker.Departure departure = broker.depart(SignInController.safe(to));
      return Response.seeOther(departure.address())
          .header(HttpHeaders.SET_COOKIE, departure.cookie())
          .build();
    } catch (NotSignedIn e) {
      return failed(e);
    }
  }

  @GET
  @Path("sign-in/back")
  @Paced(Pace.SIGN_IN)
  public Response arrive(@Context HttpServletRequest request) {
    demandBroker();
    try {
      Broker.Arrival arrival = broker.arrive(request.getQueryString(), cookies(request));
      return sessions
          .begin(
              request,
              person(arrival),
              Optional.of(arrival.ticket()),
              SignInController.safe(arrival.to()))
          .header(HttpHeaders.SET_COOKIE, arrival.cookie())
          .build();
    } catch (ScopeRefusedException refused) {
      LOG.warning(refused.getMessage());
      Response.ResponseBuilder retry = Response.seeOther(refused.retry());
      refused.cookies().forEach(cookie -> retry.header(HttpHeaders.SET_COOKIE, cookie));
      return retry.build();
    } catch (NotSignedIn e) {
      return failed(e);
    }
  }

  private void demandBroker() {
    if (!broker.present()) {
      throw new NotFoundException();
    }
  }

  private static PersonId person(Broker.Arrival arrival) throws NotSignedIn {
    return PersonId.of(arrival.person())
        .orElseThrow(
            () ->
                new NotSignedIn(
                    NotSignedIn.Why.UNPROVEN,
                    "what the issuer calls somebody (sub) has not 1 to "
                        + PersonId.LONGEST
                        + " characters"));
  }

  private Response failed(NotSignedIn why) {
    LOG.log(Level.WARNING, why, () -> "nobody was signed in");
    FailedPage page = FailedPage.of(why.why());
    return pages.show(page.status(), "signin/failed.vm", Page.plain(page.title()), page);
  }

  private static Map<String, String> cookies(HttpServletRequest request) {
    return Stream.ofNullable(request.getCookies())
        .flatMap(Arrays::stream)
        .collect(Collectors.toMap(Cookie::getName, Cookie::getValue, (first, again) -> first));
  }
}
