package org.candour.api.people.auth;

import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.proof.ByteString;
import org.eclipse.microprofile.jwt.JsonWebToken;

/**
 * Remembers for a few seconds that the application server has verified a bearer token, so that a
 * burst of requests checks its signature once.
 *
 * <p>An entry never outlives its token, and using it does not extend it. A withdrawn signing key is
 * therefore noticed at most {@link #LIFETIME} later than without this cache. It says nothing about
 * permissions, which are read on every request.
 */
final class VerifiedTokens {
  static final Duration LIFETIME = Duration.ofSeconds(5);
  static final int MAX_SIZE = 1_000;

  private record Verified(CredentialValidationResult result, Instant from, Instant until) {
    /** Also false before {@code from}, so that setting the clock back extends nothing. */
    boolean holdsAt(Instant now) {
      return !now.isBefore(from) && now.isBefore(until);
    }
  }

  /** Oldest first. */
  private final Map<ByteString, Verified> byHash = new LinkedHashMap<>();

  /** Returns the result of a recent verification of exactly this token. */
  Optional<CredentialValidationResult> find(String token, Instant now) {
    ByteString hash = hash(token);
    synchronized (byHash) {
      return Optional.ofNullable(byHash.get(hash))
          .filter(verified -> verified.holdsAt(now))
          .map(Verified::result);
    }
  }

  /** Records a successful verification that began at the given instant. */
  void add(String token, CredentialValidationResult result, Instant now) {
    if (!(result.getCallerPrincipal() instanceof JsonWebToken claims)) {
      return;
    }
    long secondsLeft = claims.getExpirationTime() - now.getEpochSecond();
    Instant until =
        secondsLeft > LIFETIME.toSeconds()
            ? now.plus(LIFETIME)
            : Instant.ofEpochSecond(now.getEpochSecond() + Math.max(0, secondsLeft));
    ByteString hash = hash(token);
    synchronized (byHash) {
      byHash.remove(hash);
      var oldest = byHash.values().iterator();
      while (oldest.hasNext() && (!oldest.next().holdsAt(now) || byHash.size() >= MAX_SIZE)) {
        oldest.remove();
      }
      byHash.put(hash, new Verified(result, now, until));
    }
  }

  int size() {
    synchronized (byHash) {
      return byHash.size();
    }
  }

  private static ByteString hash(String token) {
    return ByteString.utf8(token).sha256();
  }
}
