package org.candour.deploy;

import java.util.Map;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.database.EmbeddedDatabase;
import org.candour.deploy.settings.CannotStart;
import org.candour.deploy.settings.Home;
import org.candour.deploy.settings.Settings;

/**
 * The service's database with its schema migrated: the external one named by {@code
 * candour.db.url}, or otherwise an embedded one that starts and stops with the service.
 */
final class Storage implements AutoCloseable {
  private final DatabaseLogin owner;
  private final DatabaseLogin runtime;
  private final Runnable stop;

  private Storage(DatabaseLogin owner, DatabaseLogin runtime, Runnable stop) {
    this.owner = owner;
    this.runtime = runtime;
    this.stop = stop;
  }

  static Storage open(Settings settings, Installation installation, Home home) throws CannotStart {
    return settings.find("candour.db.url").isPresent()
        ? named(settings, installation, home)
        : embedded(settings, installation, home);
  }

  /** Returns the runtime user's connection settings as application properties. */
  Map<String, String> forTheApplication() {
    return Map.of(
        "candour.jdbc.url", runtime.url(),
        "candour.jdbc.user", runtime.user(),
        "candour.jdbc.password", runtime.password());
  }

  /**
   * Returns the schema owner's login, for operations on a whole partnership. The running service
   * never uses it.
   */
  DatabaseLogin owner() {
    return owner;
  }

  @Override
  public void close() {
    stop.run();
  }

  private static Storage embedded(Settings settings, Installation installation, Home home)
      throws CannotStart {
    BeforeUpgrade before = BeforeUpgrade.by(settings, home.folder());
    EmbeddedDatabase database = EmbeddedDatabase.start(installation.database(), home);
    try {
      return new Storage(
          database.owner(),
          bringUp(installation, database.owner(), database.runtime(), before),
          database::close);
    } catch (CannotStart | RuntimeException e) {
      database.close(); // otherwise it would outlive the failed startup
      throw e;
    }
  }

  private static Storage named(Settings settings, Installation installation, Home home)
      throws CannotStart {
    BeforeUpgrade before = BeforeUpgrade.by(settings, home.folder());
    DatabaseLogin runtime = access(settings, "candour.db.user", "candour.db.password");
    DatabaseLogin owner = access(settings, "candour.db.owner.user", "candour.db.owner.password");
    return new Storage(owner, bringUp(installation, owner, runtime, before), () -> {});
  }

  private static DatabaseLogin bringUp(
      Installation installation, DatabaseLogin owner, DatabaseLogin runtime, BeforeUpgrade before)
      throws CannotStart {
    String url = SchemaUpdate.bringUp(installation.libraries(), owner, runtime, before);
    return new DatabaseLogin(url, runtime.user(), runtime.password());
  }

  private static DatabaseLogin access(Settings settings, String user, String password)
      throws CannotStart {
    String url = "candour.db.url";
    return new DatabaseLogin(
        settings.require(url, url), settings.require(user, url), settings.require(password, url));
  }
}
