package org.candour.deploy.settings;

import java.util.Map;
import java.util.Optional;

/** Validates the allow list of hosts on the private network that may receive webhooks. */
public final class CallbackSettings {
  private static final String INSIDE = "candour.callbacks.inside";
  private static final String HOST = "([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+])";

  private CallbackSettings() {}

  /** Returns the application properties, which are empty if no host is listed. */
  public static Map<String, String> forTheApplication(Settings settings) throws CannotStart {
    Optional<String> hosts = settings.find(INSIDE);
    if (hosts.isPresent() && !hosts.get().matches(HOST + "(\\s*,\\s*" + HOST + ")*")) {
      throw new CannotStart(
          INSIDE
              + " must be the names of hosts with commas, such as cases.example.internal, without"
              + " https:// and without a port. It is \""
              + hosts.get()
              + "\".");
    }
    return hosts.map(its -> Map.of(INSIDE, its)).orElse(Map.of());
  }
}
