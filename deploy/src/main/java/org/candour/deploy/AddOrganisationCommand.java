package org.candour.deploy;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * {@code java -jar candour.jar add-organisation} connects an organisation's identity provider to
 * the Keycloak realm. Exits with 0, or 2 on failure.
 */
final class AddOrganisationCommand {
  static final String COMMAND = "add-organisation";

  private static final List<String> SETTINGS =
      List.of(
          "mp.jwt.verify.issuer",
          "candour.keycloak.address",
          "candour.keycloak.client",
          "candour.keycloak.secret",
          "candour.organisation.secret");

  private AddOrganisationCommand() {}

  static int run(List<String> arguments, LauncherSettings settings) throws StartupException {
    HostChecks.useJavaTrustStore();
    Map<String, String> given = new HashMap<>();
    SETTINGS.forEach(name -> settings.find(name).ifPresent(value -> given.put(name, value)));
    try {
      return ApplicationBridge.call(
          Installation.ofThisJar(), tools -> tools.addOrganisation(arguments, given));
    } catch (ApplicationToolException | IOException e) {
      System.err.println("Unexpected error: " + e);
      return UnknownCommand.EXIT_FAILURE;
    }
  }
}
