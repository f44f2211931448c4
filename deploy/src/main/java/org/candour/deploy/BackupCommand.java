package org.candour.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.candour.deploy.database.BackupDatabaseAccount;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.database.EmbeddedDatabase;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.FileSettings;
import org.candour.deploy.settings.LastBackup;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.candour.deploy.settings.TreeHeadSettings;

/**
 * The backup and restore commands. {@code java -jar candour.jar backup DIR} writes all data to a
 * new directory and can run while the service is up; {@code restore DIR} loads it into an empty
 * data directory or database.
 *
 * <p>Exit codes: 0 on success, 1 if completed but the audit trail is not intact, 2 on failure.
 */
final class BackupCommand {
  static final String BACKUP = "backup";
  static final String RESTORE = "restore";

  /** Given instead of the keys directory to omit the keys. */
  static final String NO_KEYS = "no-keys";

  /** Optional last argument of {@code restore}: restores for the release that made the backup. */
  static final String AS_IT_WAS = "as-it-was";

  static final int EXIT_FAILURE = 2;

  private final LauncherSettings settings;
  private final Installation installation;
  private final List<String> arguments;
  private final boolean forOriginalRelease;

  private BackupCommand(
      LauncherSettings settings, Installation installation, List<String> arguments) {
    this.settings = settings;
    this.installation = installation;
    this.forOriginalRelease = arguments.get(arguments.size() - 1).equals(AS_IT_WAS);
    this.arguments = forOriginalRelease ? arguments.subList(0, arguments.size() - 1) : arguments;
  }

  /** Returns whether the first argument is {@code backup} or {@code restore}. */
  static boolean isRequested(String... arguments) {
    return arguments.length > 0 && Set.of(BACKUP, RESTORE).contains(arguments[0]);
  }

  static int run(List<String> arguments, LauncherSettings settings) {
    int maximum = arguments.get(0).equals(RESTORE) && arguments.contains(AS_IT_WAS) ? 4 : 3;
    if (arguments.size() < maximum - 1 || arguments.size() > maximum) {
      System.err.println(
          "Usage: java -jar candour.jar "
              + arguments.get(0)
              + " FOLDER [KEYS-FOLDER | no-keys] (the default for KEYS-FOLDER is FOLDER-keys)");
      return EXIT_FAILURE;
    }
    try {
      return new BackupCommand(settings, Installation.ofThisJar(), arguments).run();
    } catch (StartupException e) {
      System.err.println("Nothing was done. " + e.getMessage());
    } catch (ApplicationToolException | IOException e) {
      System.err.println("Nothing was done. Unexpected error: " + e);
    }
    return EXIT_FAILURE;
  }

  private int run() throws StartupException, ApplicationToolException, IOException {
    boolean backup = arguments.get(0).equals(BACKUP);
    Path folder = settings.find("candour.home").map(Path::of).orElse(installation.defaultHome());
    if (settings.find("candour.db.url").isPresent()) {
      String url = "candour.db.url";
      return runAgainst(
          new DatabaseLogin(
              settings.require(url, url),
              settings.require("candour.db.owner.user", url),
              settings.require("candour.db.owner.password", url)),
          folder);
    }
    if (backup && !Files.exists(folder.resolve("lock"))) {
      throw new StartupException(
          "No data directory at "
              + folder
              + " holds a database. Set candour.home, or candour.db.url.");
    }
    if (backup && DataDirectory.isRunning(folder)) {
      try (BackupDatabaseAccount account =
          BackupDatabaseAccount.create(installation.database(), folder)) {
        return runAgainst(account.login(), folder);
      }
    }
    // no migration: a backup leaves an earlier release's schema unchanged
    try (DataDirectory home = DataDirectory.acquire(folder);
        EmbeddedDatabase database = EmbeddedDatabase.start(installation.database(), home)) {
      return runAgainst(database.owner(), home.folder());
    }
  }

  private int runAgainst(DatabaseLogin reader, Path home)
      throws StartupException, ApplicationToolException, IOException {
    String folder = arguments.get(1);
    String keys =
        arguments.size() > 2 ? arguments.get(2) : folder.replaceFirst("/+$", "") + "-keys";
    Path heads = TreeHeadSettings.folder(settings, home);
    Path headsKey = TreeHeadSettings.keyPath(settings, home);
    Path filesKey = FileSettings.keyPath(settings, home);
    if (arguments.get(0).equals(BACKUP)) {
      if (!keys.equals(NO_KEYS) && !(Files.exists(headsKey) && Files.exists(filesKey))) {
        throw new StartupException(
            "The service's keys are not in "
                + home
                + ". Set candour.home as the service has it, or give "
                + NO_KEYS
                + " after the folder to back up the data alone.");
      }
      int exitCode =
          ApplicationBridge.call(
              installation, tools -> tools.backUp(reader, folder, heads, keys, headsKey, filesKey));
      if (exitCode == 0 && Files.isWritable(home)) {
        new LastBackup(home).record(Instant.now());
      }
      return exitCode;
    }
    String mode = forOriginalRelease ? AS_IT_WAS : "";
    return ApplicationBridge.call(
        installation,
        tools -> tools.restore(reader, folder, heads, keys, headsKey, filesKey, mode));
  }
}
