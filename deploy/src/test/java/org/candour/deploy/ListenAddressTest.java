package org.candour.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The metrics are")
class ListenAddressTest {
  private static final ListenAddress SERVICE = new ListenAddress("127.0.0.1", 8080);
  private static final String PORT = Integer.toString(RunningService.freePort());

  private static Optional<ListenAddress> with(String... settings) throws StartupException {
    Map<String, String> all = new HashMap<>();
    for (int i = 0; i < settings.length; i += 2) {
      all.put("CANDOUR_" + settings[i], settings[i + 1]);
    }
    return ListenAddress.ofMetrics(new LauncherSettings(new Properties(), all), SERVICE);
  }

  private static void assertRefused(String message, String... settings) {
    String refused = assertThrows(StartupException.class, () -> with(settings)).getMessage();
    assertTrue(refused.contains(message), refused);
  }

  @Test
  void not_served_unless_a_port_is_set() throws StartupException {
    assertEquals(Optional.empty(), with());
    assertRefused("Set candour.metrics.port", "METRICS_ADDRESS", "127.0.0.1");
  }

  @Test
  void on_localhost_only_unless_an_address_is_set() throws StartupException {
    assertEquals("127.0.0.1", with("METRICS_PORT", PORT).orElseThrow().address());
  }

  @Test
  void never_on_the_same_listener_as_the_pages() {
    assertRefused("must differ from candour.port", "METRICS_PORT", "8080");
  }

  @ParameterizedTest
  @ValueSource(strings = {"::", "192.0.2.1", "2001:db8::1", "candour.example.org"})
  void never_open_to_the_public(String address) {
    assertRefused(
        address,
        "METRICS_PORT",
        PORT,
        "METRICS_ADDRESS",
        address,
        "ADDRESS_PUBLIC",
        "https://candour.example.org");
  }

  @Test
  void on_a_private_network_only_beside_a_proxy() throws StartupException {
    assertRefused("candour.address.public", "METRICS_PORT", PORT, "METRICS_ADDRESS", "10.0.0.7");
    for (String address : List.of("10.0.0.7", "172.16.0.7", "192.168.0.7", "fd00::7")) {
      assertTrue(new ListenAddress(address, 1).isPrivate(true), address);
    }
  }
}
