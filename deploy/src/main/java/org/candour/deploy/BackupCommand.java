package org.candour.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.database.EmbeddedDatabase;
import org.candour.deploy.database.ReadingAccount;
import org.candour.deploy.settings.CannotStart;
import org.candour.deploy.settings.FileSettings;
import org.candour.deploy.settings.Heads;
import org.candour.deploy.settings.Home;
import org.candour.deploy.settings.Settings;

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

  /** The class implementing each command, loaded from the application's libraries. */
  static final Map<String, String> WORK =
      Map.of(
          BACKUP, "org.candour.persistence.whole.DatabaseBackup",
          RESTORE, "org.candour.persistence.whole.DatabaseRestore");

  private static final int NOT_DONE = 2;

  private final Settings settings;
  private final Installation installation;
  private final List<String> arguments;
  private final boolean back;

  private BackupCommand(Settings settings, Installation installation, List<String> arguments) {
    this.settings = settings;
    this.installation = installation;
    this.back = arguments.get(arguments.size() - 1).equals(AS_IT_WAS);
    this.arguments = back ? arguments.subList(0, arguments.size() - 1) : arguments;
  }

  /** Returns whether the first argument is {@code backup} or {@code restore}. */
  static boolean asked(String... arguments) {
    return arguments.length > 0 && WORK.containsKey(arguments[0]);
  }

  static int run(List<String> arguments, Settings settings) {
    int most = arguments.get(0).equals(RESTORE) && arguments.contains(AS_IT_WAS) ? 4 : 3;
    if (arguments.size() < most - 1 || arguments.size() > most) {
      System.err.println(
          "Write it as: java -jar candour.jar "
              + arguments.get(0)
              + " FOLDER, and after it the folder for the keys if that is not FOLDER-keys.");
      return NOT_DONE;
    }
    try {
      return new BackupCommand(settings, Installation.ofThisJar(), arguments).run();
    } catch (CannotStart e) {
      System.err.println("Nothing was done. " + e.getMessage());
    } catch (ReflectiveOperationException | IOException e) {
      System.err.println("Nothing was done, for a reason that is not known: " + e);
    }
    return NOT_DONE;
  }

  private int run() throws CannotStart, ReflectiveOperationException, IOException {
    boolean backup = arguments.get(0).equals(BACKUP);
    Path folder = settings.find("candour.home").map(Path::of).orElse(installation.defaultHome());
    if (settings.find("candour.db.url").isPresent()) {
      String url = "candour.db.url";
      return on(
          new DatabaseLogin(
              settings.require(url, url),
              settings.require("candour.db.owner.user", url),
              settings.require("candour.db.owner.password", url)),
          folder);
    }
    if (backup && !Files.isDirectory(folder)) {
      throw new CannotStart(
          "There is no home at " + folder + ". Set candour.home, or candour.db.url.");
    }
    if (backup && Home.isRunning(folder)) {
      try (ReadingAccount account = ReadingAccount.make(installation.database(), folder)) {
        return on(account.login(), folder);
      }
    }
    // no migration: a backup leaves an earlier release's schema unchanged
    try (Home home = Home.take(folder);
        EmbeddedDatabase database = EmbeddedDatabase.start(installation.database(), home)) {
      return on(database.owner(), home.folder());
    }
  }

  private int on(DatabaseLogin reader, Path home) throws ReflectiveOperationException, IOException {
    String folder = arguments.get(1);
    List<String> told =
        new ArrayList<>(
            List.of(
                reader.url(),
                reader.user(),
                reader.password(),
                folder,
                Heads.folder(settings, home).toString(),
                arguments.size() > 2 ? arguments.get(2) : folder.replaceFirst("/+$", "") + "-keys",
                Heads.keyOf(settings, home).toString(),
                FileSettings.keyOf(settings, home).toString()));
    if (back) {
      told.add(AS_IT_WAS);
    }
    return Integer.parseInt(
        SchemaUpdate.onDatabase(
            installation.libraries(),
            String.valueOf(WORK.get(arguments.get(0))),
            told.toArray(String[]::new)));
  }
}
