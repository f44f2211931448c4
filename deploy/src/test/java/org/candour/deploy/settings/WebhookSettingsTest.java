package org.candour.deploy.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Private hosts that webhooks may call")
class WebhookSettingsTest {
  private static Map<String, String> with(String hosts) throws StartupException {
    return WebhookSettings.applicationProperties(
        new LauncherSettings(new Properties(), Map.of("CANDOUR_CALLBACKS_INSIDE", hosts)));
  }

  @Test
  void are_none_unless_they_are_named() throws StartupException {
    assertEquals(Map.of(), with(""));
    String hosts = "cases.internal, 10.0.0.8,[fd00::1]";
    assertEquals(Map.of("candour.callbacks.inside", hosts), with(hosts));
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://cases.internal", "cases.internal:8443", "10.0.0.0/8", "a,,b"})
  void are_refused_if_they_are_not_host_names(String hosts) {
    StartupException refused = assertThrows(StartupException.class, () -> with(hosts));
    assertTrue(refused.getMessage().contains("comma-separated"), refused::getMessage);
  }
}
