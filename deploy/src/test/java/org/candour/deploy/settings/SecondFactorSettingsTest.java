package org.candour.deploy.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The MFA setting")
class SecondFactorSettingsTest {
  private static Optional<String> warning(String issuer, String mfa) throws StartupException {
    return SecondFactorSettings.warning(
        new LauncherSettings(
            new Properties(), Map.of("MP_JWT_VERIFY_ISSUER", issuer, "CANDOUR_SIGN_IN_MFA", mfa)));
  }

  @Test
  void warns_while_it_is_off_outside_the_demo() throws StartupException {
    assertThat(warning("https://issuer.example", ""))
        .get()
        .asString()
        .contains("candour.sign-in.mfa=true");
    assertThat(warning("https://issuer.example", "true")).isEmpty();
    assertThat(warning("", "")).isEmpty();
  }

  @Test
  void stops_the_start_if_it_is_misspelt() {
    assertThatThrownBy(() -> warning("https://issuer.example", "yes"))
        .hasMessageContaining("true or false");
  }

  @Test
  void is_on_in_the_production_configuration() throws Exception {
    assertThat(Files.readAllLines(Path.of("candour.env.example")))
        .contains("CANDOUR_SIGN_IN_MFA=true");
  }
}
