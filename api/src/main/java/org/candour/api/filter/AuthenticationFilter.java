package org.candour.api.filter;

import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.util.Map;
import org.candour.api.problem.ProblemException;
import org.candour.api.problem.Problems;
import org.jspecify.annotations.Nullable;

/**
 * Rejects requests without a valid bearer token, except those to resources marked {@link
 * PublicEndpoint}.
 */
@Provider
@Priority(Priorities.AUTHENTICATION)
public class AuthenticationFilter implements ContainerRequestFilter {
  @Context @Nullable ResourceInfo resource;

  @Override
  public void filter(ContainerRequestContext request) {
    if (isPublicEndpoint() || request.getSecurityContext().getUserPrincipal() != null) {
      return;
    }
    boolean sent = request.getHeaderString(HttpHeaders.AUTHORIZATION) != null;
    String challenge = "Bearer realm=\"candour\"" + (sent ? ", error=\"invalid_token\"" : "");
    throw new ProblemException(
        Problems.notSignedIn(), Map.of(HttpHeaders.WWW_AUTHENTICATE, challenge));
  }

  private boolean isPublicEndpoint() {
    return resource != null
        && resource.getResourceClass() != null
        && resource.getResourceClass().isAnnotationPresent(PublicEndpoint.class);
  }
}
