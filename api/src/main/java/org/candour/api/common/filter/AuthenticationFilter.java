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
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.problem.ProblemException;
import org.candour.api.common.problem.Problems;
import org.candour.api.people.auth.SecondFactorPolicy;
import org.candour.api.people.auth.TokenAuthenticationTime;
import org.candour.api.people.auth.TokenDiagnosis;
import org.candour.application.people.auth.SignInCutoffs;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.Rejection;
import org.candour.http.RejectionLog;
import org.eclipse.microprofile.jwt.JsonWebToken;
import org.jspecify.annotations.Nullable;

/**
 * Rejects requests without a valid, current bearer token or a required second factor, except those
 * to resources marked {@link PublicEndpoint}.
 */
@Provider
@Priority(Priorities.AUTHENTICATION)
public class AuthenticationFilter implements ContainerRequestFilter {
  @Context @Nullable ResourceInfo resource;
  @Inject JsonWebToken token;
  @Inject SecondFactorPolicy secondFactor;
  @Inject RejectionLog rejections;
  @Inject SignInCutoffs cutoffs;
  @Inject InstantSource clock;

  @Override
  public void filter(ContainerRequestContext request) {
    if (isPublicEndpoint()) {
      return;
    }
    if (request.getSecurityContext().getUserPrincipal() != null) {
      requireSecondFactor();
      requireCurrentSignIn(request);
      return;
    }
    Optional<String> authorization =
        Optional.ofNullable(request.getHeaderString(HttpHeaders.AUTHORIZATION));
    authorization.ifPresent(sent -> rejections.recordRejection(Rejection.TOKEN));
    authorization.flatMap(TokenDiagnosis::of).ifPresent(rejections::recordRejection);
    throw notSignedIn(authorization.isPresent());
  }

  private static ProblemException notSignedIn(boolean sentToken) {
    String challenge = "Bearer realm=\"candour\"" + (sentToken ? ", error=\"invalid_token\"" : "");
    return new ProblemException(
        Problems.notSignedIn(), Map.of(HttpHeaders.WWW_AUTHENTICATE, challenge));
  }

  private void requireCurrentSignIn(ContainerRequestContext request) {
    PersonId account = new PersonId(token.getSubject());
    Optional<PartnershipId> partnership =
        Optional.ofNullable(request.getUriInfo().getPathParameters().getFirst("partnership"))
            .flatMap(PartnershipId::parse);
    // A demo's clock can be offset from the one by which tokens are issued.
    Duration age = Duration.between(TokenAuthenticationTime.of(token::getClaim), Instant.now());
    if (cutoffs.refusesToken(account, clock.instant().minus(age), partnership)) {
      rejections.recordRejection(Rejection.SESSIONS_ENDED, account, entry -> entry);
      throw notSignedIn(true);
    }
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
