package org.candour.api.identity;

import java.security.Principal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import org.candour.tenancy.PersonId;
import org.eclipse.microprofile.jwt.JsonWebToken;
import org.jspecify.annotations.Nullable;

/**
 * Further checks on a JWT that the application server has verified. The server checks signature,
 * audience and expiry, but not {@code nbf} or whether the subject is a valid person ID.
 */
final class TokenStanding {
  private static final String FROM = "nbf";

  /** The allowed clock skew between the issuer and this service. */
  private static final Duration APART = Duration.ofSeconds(30);

  private TokenStanding() {}

  /**
   * Returns whether the principal is a JWT with a valid subject and a {@code nbf} time that has
   * passed.
   */
  static boolean of(@Nullable Principal caller, Instant now) {
    return caller instanceof JsonWebToken token
        && PersonId.of(token.getSubject()).isPresent()
        && begun(token, now);
  }

  /** The {@code nbf} claim is optional, but a non-numeric one makes the token invalid. */
  private static boolean begun(JsonWebToken token, Instant now) {
    if (!token.getClaimNames().contains(FROM)) {
      return true;
    }
    try {
      Long from = token.getClaim(FROM);
      return from != null && !now.plus(APART).isBefore(Instant.ofEpochSecond(from));
    } catch (ClassCastException | DateTimeException notAnInstant) {
      return false;
    }
  }
}
