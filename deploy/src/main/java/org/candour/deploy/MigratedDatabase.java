package org.candour.deploy;

import java.nio.file.Path;
import java.util.Map;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.database.EmbeddedDatabase;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.FileSettings;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * The service's database with its schema migrated: the external one named by {@code
 * candour.db.url}, or otherwise an embedded one that starts and stops with the service.
 */
record MigratedDatabase(DatabaseLogin owner, DatabaseLogin runtime, Runnable stop)
    implements AutoCloseable {

  static MigratedDatabase open(
      LauncherSettings settings, Installation installation, DataDirectory home)
      throws StartupException {
    return settings.find("candour.db.url").isPresent()
        ? migrateExternal(settings, installation, home.folder())
        : embedded(settings, installation, home);
  }

  /**
   * Opens the database for serving requests. Without the owner's login, the {@code migrate} command
   * must already have run.
   */
  static MigratedDatabase openToServe(
      LauncherSettings settings, Installation installation, DataDirectory home)
      throws StartupException {
    if (settings.find("candour.db.url").isEmpty()
        || settings.find("candour.db.owner.user").isPresent()
        || settings.find("candour.db.owner.password").isPresent()) {
      return open(settings, installation, home);
    }
    DatabaseLogin login =
        new CommandDatabase(settings, installation).login(CommandDatabase.RUNTIME);
    String url =
        SchemaMigrationLauncher.requireMigrated(
            installation, login, FileSettings.keyPath(settings, home.folder()));
    return new MigratedDatabase(
        login, new DatabaseLogin(url, login.user(), login.password()), () -> {});
  }

  /** Returns the runtime user's connection settings as application properties. */
  Map<String, String> applicationProperties() {
    return Map.of(
        "candour.jdbc.url", runtime.url(),
        "candour.jdbc.user", runtime.user(),
        "candour.jdbc.password", runtime.password());
  }

  @Override
  public void close() {
    stop.run();
  }

  private static MigratedDatabase embedded(
      LauncherSettings settings, Installation installation, DataDirectory home)
      throws StartupException {
    PreUpgradeBackup before = PreUpgradeBackup.fromSettings(settings, home.folder());
    EmbeddedDatabase database = EmbeddedDatabase.start(installation.database(settings), home);
    try {
      return new MigratedDatabase(
          database.owner(),
          migrate(installation, database.owner(), database.runtime(), before),
          database::close);
    } catch (StartupException | RuntimeException e) {
      database.close(); // otherwise it would outlive the failed startup
      throw e;
    }
  }

  static MigratedDatabase migrateExternal(
      LauncherSettings settings, Installation installation, Path home) throws StartupException {
    PreUpgradeBackup before = PreUpgradeBackup.fromSettings(settings, home);
    CommandDatabase database = new CommandDatabase(settings, installation);
    DatabaseLogin runtime = database.login(CommandDatabase.RUNTIME);
    DatabaseLogin owner = database.login(CommandDatabase.OWNER);
    return new MigratedDatabase(owner, migrate(installation, owner, runtime, before), () -> {});
  }

  private static DatabaseLogin migrate(
      Installation installation,
      DatabaseLogin owner,
      DatabaseLogin runtime,
      PreUpgradeBackup before)
      throws StartupException {
    String url = SchemaMigrationLauncher.migrate(installation, owner, runtime, before);
    return new DatabaseLogin(url, runtime.user(), runtime.password());
  }
}
