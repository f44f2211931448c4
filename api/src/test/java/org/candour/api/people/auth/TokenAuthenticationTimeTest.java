package org.candour.api.people.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A token's authentication time")
class TokenAuthenticationTimeTest {
  @Test
  void is_that_of_the_sign_in_even_after_a_refresh() {
    assertThat(TokenAuthenticationTime.of(Map.of("auth_time", 100L, "iat", 900L)::get))
        .isEqualTo(Instant.ofEpochSecond(100));
  }

  @Test
  void is_the_issue_time_of_a_token_without_a_usable_one() {
    for (Object unusable : List.of(0L, "soon", Long.MAX_VALUE)) {
      assertThat(TokenAuthenticationTime.of(Map.of("auth_time", unusable, "iat", 900L)::get))
          .isEqualTo(Instant.ofEpochSecond(900));
    }
  }
}
