package org.candour.deploy;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * The {@code java -jar candour.jar policy} command. Delegates to the policy tooling in the
 * application's libraries.
 */
final class PolicyFilesCommand {
  static final String COMMAND = "policy";
  private static final int EXIT_FAILURE = 2;

  private PolicyFilesCommand() {}

  static int run(List<String> arguments, LauncherSettings settings) {
    Map<String, String> service = new HashMap<>();
    settings.find("candour.service").ifPresent(address -> service.put("address", address));
    settings.find("candour.token").ifPresent(token -> service.put("token", token));
    try {
      return ApplicationBridge.call(
          Installation.ofThisJar(), tools -> tools.runPolicyCommand(arguments, service));
    } catch (StartupException e) {
      System.err.println(e.getMessage());
    } catch (ApplicationToolException e) {
      System.err.println("Internal error. Please report it with these details: " + e.getCause());
    } catch (IOException e) {
      System.err.println("Unexpected error: " + e);
    }
    return EXIT_FAILURE;
  }
}
