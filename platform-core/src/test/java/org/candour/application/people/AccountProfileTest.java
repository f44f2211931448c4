package org.candour.application.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An account's profile")
class AccountProfileTest {
  private static final Optional<String> INVITED = Optional.of("kim@example.org");

  private static AccountProfile profile(Object email, Object verified) {
    return AccountProfile.fromClaims(Map.of("email", email, "email_verified", verified));
  }

  @Test
  void matches_a_verified_address_in_any_case() {
    assertThat(profile("KIM@Example.ORG", true).matches(INVITED)).isTrue();
    assertThat(profile("kim@example.org", "true").matches(INVITED)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\u212Aim@example.org",
        "k\u0131m@example.org",
        "kim\u200B@example.org",
        "kim+1@example.org",
        "kim@example.org.uk",
        ""
      })
  void does_not_match_an_address_that_only_looks_similar(String email) {
    assertThat(profile(email, true).matches(INVITED)).isFalse();
  }

  @Test
  void does_not_match_on_unverified_or_malformed_claims() {
    for (Object verified : List.of(false, "false", 1, "yes", List.of(true))) {
      assertThat(profile("kim@example.org", verified).matches(INVITED))
          .as("%s", verified)
          .isFalse();
    }
    assertThat(profile(List.of("kim@example.org"), true)).isEqualTo(AccountProfile.UNKNOWN);
  }

  @Test
  void does_not_match_an_erased_address_except_in_the_demo() {
    assertThat(profile("kim@example.org", true).matches(Optional.empty())).isFalse();
    assertThat(AccountProfile.UNKNOWN.matches(Optional.empty())).isFalse();
    assertThat(AccountProfile.DEMO.matches(Optional.empty())).isTrue();
  }

  @Test
  void marks_invisible_characters_and_shortens_long_claims() {
    assertThat(AccountProfile.fromClaims(Map.of("name", "Kim\n\u202ELee")).name())
        .contains("Kim\uFFFD\uFFFDLee");
    assertThat(AccountProfile.fromClaims(Map.of("name", "x".repeat(5000))).name())
        .contains("x".repeat(254) + "…");
  }

  @Test
  void keeps_the_address_out_of_logs() {
    assertThat(profile("kim@example.org", true).toString()).doesNotContain("kim");
  }
}
