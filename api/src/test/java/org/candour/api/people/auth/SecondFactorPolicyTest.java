package org.candour.api.people.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The second factor policy")
class SecondFactorPolicyTest {
  private static final SecondFactorPolicy REQUIRED =
      new SecondFactorPolicy(true, Set.of("police"), Set.of("listed"));

  private static Map<String, Object> claims(String json) throws ParseException {
    return JSONObjectUtils.parse(json.replace('`', '"'));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{`amr`:[`pwd`,`otp`]}",
        "{`amr`:[`hwk`,`pwd`]}",
        "{`amr`:[`mfa`]}",
        "{`identity_provider`:`police`}",
        "{`identity_provider`:`trust`,`amr`:[`otp`]}"
      })
  void allows_two_factors_or_a_trusted_organisation(String json) throws ParseException {
    assertThat(REQUIRED.allowsSignIn(claims(json)::get)).isTrue();
    assertThat(REQUIRED.allowsToken(claims(json)::get)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{`amr`:[]}",
        "{`amr`:[`pwd`]}",
        "{`amr`:[`otp`]}",
        "{`amr`:[`pwd`,`pin`]}",
        "{`amr`:`mfa`}",
        "{`amr`:[null,7]}",
        "{`identity_provider`:`trust`,`amr`:[]}",
        "{`identity_provider`:``,`amr`:[`otp`]}",
        "{`sub`:`jo`,`client_id`:`an-app`}",
        "{`sub`:`jo`,`preferred_username`:`service-account-jo`}"
      })
  void refuses_anything_less(String json) throws ParseException {
    assertThat(REQUIRED.allowsSignIn(claims(json)::get)).isFalse();
    assertThat(REQUIRED.allowsToken(claims(json)::get)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{`sub`:`an-app`,`client_id`:`an-app`}",
        "{`sub`:`8f14`,`client_id`:`an-app`,`clientHost`:`127.0.0.1`}",
        "{`sub`:`listed`}"
      })
  void exempts_service_accounts_in_the_api_only(String json) throws ParseException {
    assertThat(REQUIRED.allowsToken(claims(json)::get)).isTrue();
    assertThat(REQUIRED.allowsSignIn(claims(json)::get)).isFalse();
  }

  @Test
  void checks_nothing_when_it_is_off() {
    assertThat(new SecondFactorPolicy(false, Set.of(), Set.of()).allowsSignIn(name -> null))
        .isTrue();
  }
}
