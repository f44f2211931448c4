package org.candour.api.common.filter;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.problem.ProblemException;
import org.candour.api.common.problem.Problems;
import org.candour.api.people.auth.SecondFactorPolicy;
import org.candour.api.people.auth.TokenDiagnosis;
import org.candour.http.Rejection;
import org.candour.http.RejectionLog;
import org.eclipse.microprofile.jwt.JsonWebToken;
import org.jspecify.annotations.Nullable;

/**
 * Rejects requests without a valid bearer token or a required second factor, except those to
 * resources marked {@link PublicEndpoint}.
 */
@Provider
@Priority(Priorities.AUTHENTICATION)
public class AuthenticationFilter implements ContainerRequestFilter {
  @Context @Nullable ResourceInfo resource;
  @Inject JsonWebToken token;
  @Inject SecondFactorPolicy secondFactor;
  @Inject RejectionLog rejections;

  @Override
  public void filter(ContainerRequestContext request) {
    if (isPublicEndpoint()) {
      return;
    }
    if (request.getSecurityContext().getUserPrincipal() != null) {
      requireSecondFactor();
      return;
    }
    Optional<String> authorization =
        Optional.ofNullable(request.getHeaderString(HttpHeaders.AUTHORIZATION));
    authorization.flatMap(TokenDiagnosis::of).ifPresent(rejections::recordRejection);
    boolean sent = authorization.isPresent();
    String challenge = "Bearer realm=\"candour\"" + (sent ? ", error=\"invalid_token\"" : "");
    throw new ProblemException(
        Problems.notSignedIn(), Map.of(HttpHeaders.WWW_AUTHENTICATE, challenge));
  }

  /** The error code is that of RFC 9470. */
  private void requireSecondFactor() {
    if (!secondFactor.allowsToken(name -> token.getClaim(name))) {
      rejections.recordRejection(Rejection.SINGLE_FACTOR);
      throw new ProblemException(
          Problems.secondFactorRequired(),
          Map.of(
              HttpHeaders.WWW_AUTHENTICATE,
              "Bearer realm=\"candour\", error=\"insufficient_user_authentication\""));
    }
  }

  private boolean isPublicEndpoint() {
    return resource != null
        && resource.getResourceClass() != null
        && resource.getResourceClass().isAnnotationPresent(PublicEndpoint.class);
  }
}
