package org.candour.web.common;

import jakarta.ws.rs.core.SecurityContext;
import java.security.Principal;

/** A request's security context with another principal. Container roles are never used. */
public record ReplacedSecurityContext(Principal principal, SecurityContext original)
    implements SecurityContext {
  @Override
  public Principal getUserPrincipal() {
    return principal;
  }

  @Override
  public boolean isUserInRole(String role) {
    return false;
  }

  @Override
  public boolean isSecure() {
    return original.isSecure();
  }

  @Override
  public String getAuthenticationScheme() {
    return original.getAuthenticationScheme();
  }
}
