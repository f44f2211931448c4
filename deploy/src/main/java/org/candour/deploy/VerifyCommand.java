package org.candour.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.settings.BackupSettings;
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
record VerifyCommand(LauncherSettings settings, Installation installation) {
  static final String COMMAND = "verify";
  private static final int EXIT_NOT_CHECKED = 2;

  /** Runs the check, printing progress, and returns the exit code. */
  static int run(List<String> arguments, LauncherSettings settings) {
    try {
      VerifyCommand check = new VerifyCommand(settings, Installation.ofThisJar());
      if (arguments.size() == 1 && isBackup(arguments.get(0))) {
        return check.verifyBackup(Path.of(arguments.get(0)));
      }
      return arguments.stream().anyMatch(VerifyCommand::isFile)
          ? check.verifyFiles(arguments)
          : new CommandDatabase(settings, check.installation)
              .asRuntime((login, home) -> check.read(arguments, home, login));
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

  private int verifyBackup(Path backup)
      throws StartupException, ApplicationToolException, IOException {
    Map<String, String> storage = BackupSettings.storage(settings, installation.home(settings));
    return ApplicationBridge.call(installation, tools -> tools.verifyBackup(backup, storage));
  }

  private int verifyFiles(List<String> arguments)
      throws StartupException, ApplicationToolException, IOException {
    return ApplicationBridge.call(installation, tools -> tools.verifyFiles(arguments));
  }

  private int read(List<String> wanted, Path home, DatabaseLogin login)
      throws StartupException, ApplicationToolException, IOException {
    Map<String, String> storage = BackupSettings.storage(settings, home);
    return ApplicationBridge.call(
        installation, tools -> tools.verifyPartnerships(login, wanted, storage));
  }
}
