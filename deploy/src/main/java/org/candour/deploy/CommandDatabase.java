package org.candour.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.candour.deploy.database.BackupDatabaseAccount;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.database.EmbeddedDatabase;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * Gives a command the external or embedded database as it is. It never migrates, so that an earlier
 * release's schema stays unchanged.
 */
record CommandDatabase(LauncherSettings settings, Installation installation) {
  static final String OWNER = "candour.db.owner.";
  static final String RUNTIME = "candour.db.";
  private static final String URL = "candour.db.url";

  /** Work on the database, which returns the command's exit code. */
  @FunctionalInterface
  interface Task {
    int run(DatabaseLogin login, Path home)
        throws StartupException, ApplicationToolException, IOException;
  }

  Path home() {
    return installation.home(settings);
  }

  boolean isExternal() {
    return settings.find(URL).isPresent();
  }

  /** Fails if the database is embedded and has never been started. */
  void requireExisting() throws StartupException {
    if (!isExternal() && !Files.exists(home().resolve("lock"))) {
      throw new StartupException(
          "No data directory at "
              + home()
              + " holds a database. Set candour.home, or candour.db.url.");
    }
  }

  /** Fails with this advice if a service is using the data directory. */
  void requireStopped(String advice) throws StartupException {
    if (DataDirectory.isRunning(home())) {
      throw new StartupException(
          "Candour is running on the data directory " + home() + ". " + advice);
    }
  }

  /**
   * Returns whether a service is running on the data directory with another database than this.
   *
   * @param ifUnknown the answer if the running service has not recorded which database it uses
   */
  boolean isSpareBesideService(boolean ifUnknown) throws StartupException {
    return isExternal()
        && DataDirectory.isRunning(home())
        && new ServedDatabase(home()).differsFrom(settings).orElse(ifUnknown);
  }

  /** Runs a task that only reads, even while the service is running. */
  int read(Task task) throws StartupException, ApplicationToolException, IOException {
    requireExisting();
    if (isExternal() || !DataDirectory.isRunning(home())) {
      return write(task);
    }
    try (BackupDatabaseAccount account =
        BackupDatabaseAccount.create(installation.database(settings), home())) {
      return task.run(account.login(), home());
    }
  }

  /** Runs a task as the schema's owner. An embedded database must not be in use. */
  int write(Task task) throws StartupException, ApplicationToolException, IOException {
    if (isExternal()) {
      return task.run(login(OWNER), home());
    }
    return writeAlone(task);
  }

  /** Like {@link #write}, and keeps every other process off the data directory. */
  int writeAlone(Task task) throws StartupException, ApplicationToolException, IOException {
    try (DataDirectory home = DataDirectory.acquire(home())) {
      if (isExternal()) {
        return write(task);
      }
      try (EmbeddedDatabase database =
          EmbeddedDatabase.start(installation.database(settings), home)) {
        return task.run(database.owner(), home.folder());
      }
    }
  }

  /** Returns the external database's {@link #OWNER} or {@link #RUNTIME} login. */
  DatabaseLogin login(String account) throws StartupException {
    return new DatabaseLogin(
        settings.require(URL, URL),
        settings.require(account + "user", URL),
        settings.require(account + "password", URL));
  }

  /** Runs a task as the runtime user. The embedded database is started and migrated for it. */
  int asRuntime(Task task) throws StartupException, ApplicationToolException, IOException {
    if (isExternal()) {
      return task.run(login(RUNTIME), home());
    }
    requireDirectory();
    try (DataDirectory home = DataDirectory.acquire(home());
        MigratedDatabase storage = MigratedDatabase.open(settings, installation, home)) {
      return task.run(storage.runtime(), home.folder());
    }
  }

  void requireDirectory() throws StartupException {
    if (!Files.isDirectory(home())) {
      throw new StartupException(
          "No data directory at " + home() + ". Set candour.home, or candour.db.url.");
    }
  }
}
