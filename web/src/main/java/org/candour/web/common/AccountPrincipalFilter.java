package org.candour.web.common;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.ext.Provider;
import java.security.Principal;
import org.candour.application.people.partnerships.PartnershipService;
import org.candour.domain.tenancy.PersonId;

/** Gives a signed-in request an {@link AccountPrincipal}, before a sandbox may replace it. */
@Provider
@Priority(Priorities.AUTHORIZATION - 1)
public class AccountPrincipalFilter implements ContainerRequestFilter {
  @Inject PartnershipService partnershipService;

  @Override
  public void filter(ContainerRequestContext request) {
    SecurityContext security = request.getSecurityContext();
    if (security.getUserPrincipal() != null) {
      Principal account =
          new AccountPrincipal(
              new PersonId(security.getUserPrincipal().getName()), partnershipService);
      request.setSecurityContext(new ReplacedSecurityContext(account, security));
    }
  }
}
