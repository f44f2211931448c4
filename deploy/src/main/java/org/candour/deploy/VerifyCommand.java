package org.candour.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.settings.BackupSettings;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * The {@code java -jar candour.jar verify} command. Checks the integrity of the audit trail of all
 * partnerships, of those named, of an exported file or of a backup. The exit code is 0 if it is
 * intact, 1 if not, and 2 if it could not be checked.
 *
 * <p>An external database is read as the runtime user, even while the service runs. The embedded
 * database is started for the check, so the service must not be running on the same data directory.
 */
final class VerifyCommand {
  static final String COMMAND = "verify";
  private static final int EXIT_NOT_CHECKED = 2;

  private final LauncherSettings settings;
  private final Installation installation;

  private VerifyCommand(LauncherSettings settings, Installation installation) {
    this.settings = settings;
    this.installation = installation;
  }

  /** Runs the check, printing progress, and returns the exit code. */
  static int run(List<String> arguments, LauncherSettings settings) {
    try {
      VerifyCommand check = new VerifyCommand(settings, Installation.ofThisJar());
      if (arguments.size() == 1 && isBackup(arguments.get(0))) {
        return check.verifyBackup(Path.of(arguments.get(0)));
      }
      return arguments.stream().anyMatch(VerifyCommand::isFile)
          ? check.verifyFiles(arguments)
          : check.verifyPartnerships(arguments);
    } catch (StartupException e) {
      System.err.println("The audit trail was not verified. " + e.getMessage());
    } catch (ApplicationToolException | IOException e) {
      System.err.println("The audit trail was not verified. Unexpected error: " + e);
    }
    return EXIT_NOT_CHECKED;
  }

  private static boolean isFile(String argument) {
    // none of these can occur in a partnership ID
    return argument.startsWith("--") || argument.contains(".") || argument.contains("/");
  }

  private static boolean isBackup(String argument) {
    boolean cannotBePartnership = isFile(argument) || !argument.matches("[a-z].*");
    return cannotBePartnership && Files.isDirectory(Path.of(argument));
  }

  private Path home() {
    return settings.find("candour.home").map(Path::of).orElse(installation.defaultHome());
  }

  private int verifyBackup(Path backup)
      throws StartupException, ApplicationToolException, IOException {
    Map<String, String> storage = BackupSettings.storage(settings, home());
    return ApplicationBridge.call(installation, tools -> tools.verifyBackup(backup, storage));
  }

  private int verifyFiles(List<String> arguments)
      throws StartupException, ApplicationToolException, IOException {
    return ApplicationBridge.call(installation, tools -> tools.verifyFiles(arguments));
  }

  private int verifyPartnerships(List<String> wanted)
      throws StartupException, ApplicationToolException, IOException {
    Path folder = home();
    if (settings.find("candour.db.url").isPresent()) {
      String url = "candour.db.url";
      return read(
          wanted,
          folder,
          new DatabaseLogin(
              settings.require(url, url),
              settings.require("candour.db.user", url),
              settings.require("candour.db.password", url)));
    }
    if (!Files.isDirectory(folder)) {
      throw new StartupException(
          "No data directory at " + folder + ". Set candour.home, or candour.db.url.");
    }
    try (DataDirectory home = DataDirectory.acquire(folder);
        MigratedDatabase storage = MigratedDatabase.open(settings, installation, home)) {
      Map<String, String> access = storage.applicationProperties();
      return read(
          wanted,
          home.folder(),
          new DatabaseLogin(
              String.valueOf(access.get("candour.jdbc.url")),
              String.valueOf(access.get("candour.jdbc.user")),
              String.valueOf(access.get("candour.jdbc.password"))));
    }
  }

  private int read(List<String> wanted, Path home, DatabaseLogin login)
      throws StartupException, ApplicationToolException, IOException {
    Map<String, String> storage = BackupSettings.storage(settings, home);
    return ApplicationBridge.call(
        installation, tools -> tools.verifyPartnerships(login, wanted, storage));
  }
}
