package org.candour.deploy;

import java.nio.file.Path;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * {@code java -jar candour.jar migrate} brings the schema and the runtime user's grants up to date,
 * so that the nodes that serve requests need no owner password. Exits with 0, or 2 on failure.
 */
final class MigrateCommand {
  static final String COMMAND = "migrate";

  private MigrateCommand() {}

  static int run(LauncherSettings settings) {
    try {
      Installation installation = Installation.ofThisJar();
      Path home = installation.home(settings);
      if (settings.find("candour.db.url").isEmpty()) {
        throw new StartupException(
            "Set candour.db.url. The embedded database is migrated when the service starts.");
      }
      MigratedDatabase.migrateExternal(settings, installation, home).close();
      System.out.println("The database schema is up to date.");
      return 0;
    } catch (StartupException e) {
      System.err.println("The database was not migrated. " + e.getMessage());
      return UnknownCommand.EXIT_FAILURE;
    }
  }
}
