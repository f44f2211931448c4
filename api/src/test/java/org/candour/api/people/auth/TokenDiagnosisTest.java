package org.candour.api.people.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.util.Base64URL;
import java.util.Optional;
import org.candour.http.Rejection;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The diagnosis of a rejected token")
class TokenDiagnosisTest {
  private static Optional<Rejection> diagnose(String type, String claims) {
    return TokenDiagnosis.of(
        "Bearer "
            + Base64URL.encode("{\"alg\":\"RS256\",\"typ\":\"" + type + "\"}")
            + "."
            + Base64URL.encode(claims.replace('\'', '"'))
            + ".c2ln");
  }

  @Test
  void names_what_is_missing() {
    assertThat(diagnose("at+jwt", "{'jti':'1','iat':1}")).contains(Rejection.TOKEN_TYPE);
    assertThat(diagnose("JWT", "{'uti':'1','iat':1}")).contains(Rejection.TOKEN_WITHOUT_JTI);
    assertThat(diagnose("JWT", "{'jti':'1'}")).contains(Rejection.TOKEN_WITHOUT_IAT);
  }

  @Test
  void says_nothing_of_other_tokens() {
    assertThat(diagnose("JWT", "{'jti':'1','iat':1}")).isEmpty();
    assertThat(diagnose("JWT", "null")).isEmpty();
    assertThat(TokenDiagnosis.of("Basic abc")).isEmpty();
    assertThat(TokenDiagnosis.of("")).isEmpty();
  }
}
