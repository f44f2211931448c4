package org.candour.api.people.auth;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.security.enterprise.CallerPrincipal;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.jwt.JsonWebToken;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A verified token")
class VerifiedTokensTest {
  private static final Instant NOW = Instant.parse("2026-01-14T09:15:00.400Z");
  private static final CredentialValidationResult FOR_AN_HOUR =
      expiring(NOW.getEpochSecond() + 3_600);

  private final VerifiedTokens tokens = new VerifiedTokens();

  private static final class Token extends CallerPrincipal implements JsonWebToken {
    private static final long serialVersionUID = 1L;
    private final long expiry;

    Token(long expiry) {
      super("ann");
      this.expiry = expiry;
    }

    @Override
    public Set<String> getClaimNames() {
      return Set.of("exp");
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <T> T getClaim(String name) {
      return (T) Map.of("exp", expiry).get(name);
    }
  }

  private static CredentialValidationResult expiring(long epochSecond) {
    return new CredentialValidationResult(new Token(epochSecond));
  }

  @Test
  void is_found_only_by_exactly_the_same_text() {
    tokens.add("head.claims.signature", FOR_AN_HOUR, NOW);

    assertThat(tokens.find("head.claims.signature", NOW)).containsSame(FOR_AN_HOUR);
    assertThat(tokens.find("head.claims.Signature", NOW)).isEmpty();
    assertThat(tokens.find("head.claims.", NOW)).isEmpty();
  }

  @Test
  void is_verified_again_after_five_seconds_however_often_it_is_used() {
    tokens.add("token", FOR_AN_HOUR, NOW);

    for (int millis = 0; millis < 5_000; millis += 500) {
      assertThat(tokens.find("token", NOW.plusMillis(millis))).isPresent();
    }
    assertThat(tokens.find("token", NOW.plusSeconds(5))).isEmpty();
  }

  @Test
  void is_forgotten_when_it_expires() {
    Instant expiry = Instant.parse("2026-01-14T09:15:05Z");
    tokens.add("token", expiring(expiry.getEpochSecond()), NOW);

    assertThat(tokens.find("token", expiry.minusNanos(1))).isPresent();
    assertThat(tokens.find("token", expiry)).isEmpty();
  }

  @Test
  void is_not_remembered_if_it_passed_only_through_allowed_clock_skew() {
    tokens.add("token", expiring(NOW.getEpochSecond() - 10), NOW);

    assertThat(tokens.find("token", NOW)).isEmpty();
  }

  @Test
  void may_expire_at_any_time() {
    tokens.add("token", expiring(Long.MAX_VALUE), NOW);

    assertThat(tokens.find("token", NOW)).isPresent();
    assertThat(tokens.find("token", NOW.plus(VerifiedTokens.LIFETIME))).isEmpty();
  }

  @Test
  void is_verified_again_if_the_clock_is_set_back() {
    tokens.add("token", FOR_AN_HOUR, NOW);

    assertThat(tokens.find("token", NOW.minusSeconds(60))).isEmpty();
  }

  @Test
  void gives_way_to_newer_tokens() {
    for (int i = 0; i <= VerifiedTokens.MAX_SIZE; i++) {
      tokens.add("token " + i, FOR_AN_HOUR, NOW);
    }

    assertThat(tokens.size()).isEqualTo(VerifiedTokens.MAX_SIZE);
    assertThat(tokens.find("token 0", NOW)).isEmpty();
    assertThat(tokens.find("token 1", NOW)).isPresent();
  }

  @Test
  void is_removed_by_the_next_verification_once_it_is_stale() {
    tokens.add("first", FOR_AN_HOUR, NOW);
    tokens.add("second", FOR_AN_HOUR, NOW.plus(VerifiedTokens.LIFETIME));

    assertThat(tokens.size()).isEqualTo(1);
  }
}
