package org.candour.deploy.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.candour.deploy.settings.StartupException;

/**
 * The embedded database's data directory. It is initialised under a temporary name and then
 * renamed, so that an incomplete one is never used.
 */
record MariaDbDataFolder(Path path) {

  /** MariaDB's installer writes its version to this file. */
  static final String VERSION_FILE = "mariadb_upgrade_info";

  /**
   * Fails if the data was made by a later server, or by another series. A server would change such
   * files as it started, after which the one that made them might not open them.
   */
  void requireUsableBy(MariaDbBinaries server) throws StartupException {
    if (!Files.isDirectory(path)) {
      return;
    }
    MariaDbVersion maker = maker();
    MariaDbVersion version = server.version();
    if (version.isBefore(maker) || !version.series().equals(maker.series())) {
      throw new StartupException(
          ("The database in %s was made by MariaDB %s, so MariaDB %s, in %s, has not opened it."
                  + " Use the server that made it: %s and the PATH choose the server. To change"
                  + " servers, back up with that one, and restore into a new data directory with"
                  + " this one. For a new demo, set candour.home to a new directory.")
              .formatted(path, maker, version, server.folder(), MariaDbLocator.PREFER_INSTALLED));
    }
  }

  private MariaDbVersion maker() throws StartupException {
    Path file = path.resolve(VERSION_FILE);
    try {
      return MariaDbVersion.in(Files.exists(file) ? Files.readString(file) : "")
          .orElseThrow(
              () ->
                  new StartupException(
                      "The database in "
                          + path
                          + " has not been opened, because it has no "
                          + VERSION_FILE
                          + " that says which MariaDB made it. Set candour.home to another"
                          + " directory."));
    } catch (IOException e) {
      throw new StartupException("The file " + file + " cannot be read: " + e.getMessage(), e);
    }
  }

  void prepare(MariaDbBinaries server) throws StartupException {
    if (Files.isDirectory(path)) {
      return;
    }
    Path staging = path.resolveSibling("data-being-made");
    Path log = path.resolveSibling("install.log");
    try {
      delete(staging);
      install(server, staging, log);
      Files.move(staging, path);
    } catch (IOException e) {
      throw new StartupException("Cannot initialise the database files. See " + log + ".", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartupException("Interrupted while initialising the database files.", e);
    }
  }

  private static void install(MariaDbBinaries server, Path staging, Path log)
      throws IOException, InterruptedException {
    ProcessBuilder installer =
        server.installer(
            staging,
            "--force",
            "--skip-name-resolve",
            "--skip-test-db",
            // root can connect only over the local socket, as the service's operating system user
            "--auth-root-authentication-method=socket",
            "--auth-root-socket-user=" + System.getProperty("user.name"));
    int code = installer.redirectOutput(log.toFile()).start().waitFor();
    if (code != 0) {
      throw new IOException("the installer exited with code " + code);
    }
  }

  private static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
