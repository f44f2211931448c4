package org.candour.api.people.auth;

import jakarta.json.JsonNumber;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads when a token's user last proved who they are. */
public final class TokenAuthenticationTime {
  private TokenAuthenticationTime() {}

  /**
   * Returns the earlier of {@code auth_time}, which a refreshed token keeps, and {@code iat}. A
   * token with neither counts as old.
   */
  public static Instant of(Function<String, @Nullable Object> claims) {
    return Stream.of("auth_time", "iat")
        .flatMap(name -> seconds(claims.apply(name)).stream())
        .filter(seconds -> seconds > 0 && seconds <= Instant.MAX.getEpochSecond())
        .map(Instant::ofEpochSecond)
        .min(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  private static Optional<Long> seconds(@Nullable Object claim) {
    if (claim instanceof JsonNumber number) {
      return Optional.of(number.longValue());
    }
    return claim instanceof Number number ? Optional.of(number.longValue()) : Optional.empty();
  }
}
