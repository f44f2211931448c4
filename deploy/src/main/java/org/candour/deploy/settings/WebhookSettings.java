package org.candour.deploy.settings;

import java.util.Map;
import java.util.Optional;

/** Validates the allow list of hosts on the private network that may receive webhooks. */
public final class WebhookSettings {
  private static final String INSIDE = "candour.callbacks.inside";
  private static final String HOST = "([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+])";

  private WebhookSettings() {}

  /** Returns the application properties, which are empty if no host is listed. */
  public static Map<String, String> applicationProperties(LauncherSettings settings)
      throws StartupException {
    Optional<String> hosts =
        settings.matching(
            INSIDE,
            HOST + "(\\s*,\\s*" + HOST + ")*",
            "a comma-separated list of host names, such as cases.example.internal,"
                + " without https:// or a port");
    return hosts.map(hostList -> Map.of(INSIDE, hostList)).orElse(Map.of());
  }
}
