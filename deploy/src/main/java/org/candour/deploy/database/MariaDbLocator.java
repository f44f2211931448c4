package org.candour.deploy.database;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * Chooses the programs for the embedded database: the bundled MariaDB where it can run, and
 * otherwise an installed one. Only the installation's programs are used, never its data, settings
 * or running server.
 */
public final class MariaDbLocator {
  static final String PREFER_INSTALLED = "candour.db.prefer-installed";

  private static final String WHAT_TO_INSTALL =
      "Install MariaDB "
          + MariaDbVersion.OLDEST_SUPPORTED.series()
          + " or later, and put its bin directory first on the PATH. MySQL cannot take its place."
          + " On macOS, run: brew install mariadb. On Debian 13 or later, run: apt-get install"
          + " mariadb-server. For other systems, see https://mariadb.org/download/";

  private MariaDbLocator() {}

  /**
   * Returns the programs to use, or fails with what to install. An installed server that is
   * preferred but unusable is an error, because the bundled one would make data that it may not
   * open.
   *
   * @param bundled the directory of the bundled server, which may be absent
   */
  public static MariaDbBinaries locate(Path bundled, LauncherSettings settings)
      throws StartupException {
    if (settings.flag(PREFER_INSTALLED, false)) {
      return installed(settings, PREFER_INSTALLED + " is true.");
    }
    if (!System.getProperty("os.name").equals("Linux")
        || !System.getProperty("os.arch").equals("amd64")) {
      return installed(settings, "The bundled database runs only on x86-64 Linux.");
    }
    try {
      return MariaDbBinaries.in(bundled.toAbsolutePath().normalize());
    } catch (StartupException e) {
      return installed(settings, "The bundled database cannot run here. " + e.getMessage());
    }
  }

  private static MariaDbBinaries installed(LauncherSettings settings, String why)
      throws StartupException {
    try {
      return MariaDbBinaries.in(installationOnPath(settings));
    } catch (StartupException e) {
      throw new StartupException(why + " " + e.getMessage() + " " + WHAT_TO_INSTALL, e);
    }
  }

  /** Looks for the client, because the server's own directory is often not on a user's path. */
  private static Path installationOnPath(LauncherSettings settings) throws StartupException {
    Optional<Path> client =
        Arrays.stream(settings.find("PATH").orElse("").split(File.pathSeparator, -1))
            .filter(folder -> !folder.isEmpty())
            .map(folder -> Path.of(folder, "mariadb"))
            .filter(program -> Files.isRegularFile(program) && Files.isExecutable(program))
            .findFirst();
    if (client.isEmpty()) {
      throw new StartupException("There is no program called mariadb on the PATH.");
    }
    try {
      return client.get().toRealPath().resolve("../..").normalize();
    } catch (IOException e) {
      throw new StartupException(client.get() + " cannot be read.", e);
    }
  }
}
