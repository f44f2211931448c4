package org.candour.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Properties;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The demo's clock offset")
class DemoModeTest {
  private static final String OFFSET = "candour.demonstration.clock-offset";

  private static Map<String, String> properties(Map<String, String> environment)
      throws StartupException {
    return DemoMode.applicationProperties(new LauncherSettings(new Properties(), environment))
        .join();
  }

  @Test
  void reaches_the_application() throws StartupException {
    assertThat(properties(Map.of("CANDOUR_DEMONSTRATION_CLOCK_OFFSET", "-P2D")))
        .containsEntry(OFFSET, "PT-48H");
  }

  @ParameterizedTest
  @ValueSource(strings = {"14", "P1Y", "P36526D", "-P36526D"})
  void must_be_a_duration_of_up_to_a_century(String value) {
    assertThatThrownBy(() -> properties(Map.of(OFFSET, value)))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll(OFFSET, '"' + value + '"');
  }

  @ParameterizedTest
  @CsvSource({"candour.demonstration, false", "mp.jwt.verify.issuer, an-issuer"})
  void is_refused_outside_the_demo(String setting, String value) {
    assertThatThrownBy(() -> properties(Map.of(OFFSET, "P1D", setting, value)))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("Remove " + OFFSET);
  }
}
