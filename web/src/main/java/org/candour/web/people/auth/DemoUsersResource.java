package org.candour.web.people.auth;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.stream.Collectors;
import org.candour.http.DemoSignIns;
import org.candour.web.common.PublicPage;
import org.jspecify.annotations.Nullable;

/**
 * Lists the demo users as plain text, one per line, and issues tokens for them. Responds 404
 * outside demo mode.
 */
@Path("sign-in/people")
@RequestScoped
@PublicPage
public class DemoUsersResource {
  @Inject Instance<DemoSignIns> issuer;

  /**
   * Issues an access token for a demo user, for trying out the REST API. In production the OIDC
   * provider issues tokens.
   */
  @POST
  @Path("token")
  @Produces(MediaType.TEXT_PLAIN)
  public String token(@FormParam("person") @Nullable String person) {
    if (!issuer.isResolvable() || person == null) {
      throw new NotFoundException();
    }
    return issuer.get().tokenFor(person).orElseThrow(NotFoundException::new);
  }

  @GET
  @Produces(MediaType.TEXT_PLAIN + ";charset=UTF-8")
  public String people() {
    if (!issuer.isResolvable() || !issuer.get().demonstration()) {
      throw new NotFoundException();
    }
    return issuer.get().people().stream()
        .map(person -> person.partnershipName() + ": " + person.name() + ", " + person.post())
        .collect(Collectors.joining("\n"));
  }
}
