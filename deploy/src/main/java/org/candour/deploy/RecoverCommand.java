package org.candour.deploy;

import java.io.IOException;
import java.util.List;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * {@code java -jar candour.jar recover} restores access for a business unit that is locked out. It
 * is available only to those who already have database access, so that a signed-in operator has no
 * route to case data. Exits with 0, or 2 on failure.
 */
final class RecoverCommand {
  static final String COMMAND = "recover";

  private RecoverCommand() {}

  static int run(List<String> arguments, LauncherSettings settings) throws StartupException {
    Installation installation = Installation.ofThisJar();
    String publicUrl = settings.publicAddress().orElse("").replaceFirst("/$", "");
    CommandDatabase.Task recover =
        (login, home) ->
            ApplicationBridge.callWithPersistence(
                installation, tools -> tools.recover(login, arguments, publicUrl));
    try {
      return new CommandDatabase(settings, installation).asRuntime(recover);
    } catch (ApplicationToolException | IOException e) {
      System.err.println("Nothing was done. Unexpected error: " + e);
      return UnknownCommand.EXIT_FAILURE;
    }
  }
}
