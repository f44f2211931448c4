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
