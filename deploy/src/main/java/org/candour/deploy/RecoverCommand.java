package org.candour.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * {@code java -jar candour.jar recover} restores access for a business unit that is locked out. It
 * is available only to those who already have database access, so that a signed-in operator has no
 * route to case data. Exits with 0, or 2 on failure.
 */
final class RecoverCommand {
  static final String COMMAND = "recover";

  private static final String URL = "candour.db.url";

  private RecoverCommand() {}

  static int run(List<String> arguments, LauncherSettings settings) throws StartupException {
    try {
      return run(arguments, settings, Installation.ofThisJar());
    } catch (ApplicationToolException | IOException e) {
      System.err.println("Nothing was done. Unexpected error: " + e);
      return UnknownCommand.EXIT_FAILURE;
    }
  }

  private static int run(
      List<String> arguments, LauncherSettings settings, Installation installation)
      throws StartupException, ApplicationToolException, IOException {
    String publicUrl = settings.publicAddress().orElse("").replaceFirst("/$", "");
    if (settings.find(URL).isPresent()) {
      DatabaseLogin login =
          new DatabaseLogin(
              settings.require(URL, URL),
              settings.require("candour.db.user", URL),
              settings.require("candour.db.password", URL));
      return ApplicationBridge.callWithPersistence(
          installation, tools -> tools.recover(login, arguments, publicUrl));
    }
    Path folder = settings.find("candour.home").map(Path::of).orElse(installation.defaultHome());
    if (!Files.isDirectory(folder)) {
      throw new StartupException(
          "No data directory at " + folder + ". Set candour.home, or " + URL + ".");
    }
    try (DataDirectory home = DataDirectory.acquire(folder);
        MigratedDatabase storage = MigratedDatabase.open(settings, installation, home)) {
      Map<String, String> access = storage.applicationProperties();
      DatabaseLogin login =
          new DatabaseLogin(
              String.valueOf(access.get("candour.jdbc.url")),
              String.valueOf(access.get("candour.jdbc.user")),
              String.valueOf(access.get("candour.jdbc.password")));
      return ApplicationBridge.callWithPersistence(
          installation, tools -> tools.recover(login, arguments, publicUrl));
    }
  }
}
