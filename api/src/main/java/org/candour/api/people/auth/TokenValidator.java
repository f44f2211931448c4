package org.candour.api.people.auth;

import java.security.Principal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import org.candour.domain.tenancy.PersonId;
import org.eclipse.microprofile.jwt.JsonWebToken;
import org.jspecify.annotations.Nullable;

/**
 * Further checks on a JWT that the application server has verified. The server checks signature,
 * audience and expiry, but not {@code nbf} or whether the subject is a valid person ID.
 */
final class TokenValidator {
  private static final String NOT_BEFORE_CLAIM = "nbf";

  /** The allowed clock skew between the issuer and this service. */
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(30);

  private TokenValidator() {}

  /**
   * Returns whether the principal is a JWT with a valid subject and a {@code nbf} time that has
   * passed.
   */
  static boolean of(@Nullable Principal caller, Instant now) {
    return caller instanceof JsonWebToken token
        && PersonId.of(token.getSubject()).isPresent()
        && hasStarted(token, now);
  }

  /** The {@code nbf} claim is optional, but a non-numeric one makes the token invalid. */
  private static boolean hasStarted(JsonWebToken token, Instant now) {
    if (!token.getClaimNames().contains(NOT_BEFORE_CLAIM)) {
      return true;
    }
    try {
      Long from = token.getClaim(NOT_BEFORE_CLAIM);
      return from != null && !now.plus(CLOCK_SKEW).isBefore(Instant.ofEpochSecond(from));
    } catch (ClassCastException | DateTimeException notAnInstant) {
      return false;
    }
  }
}
