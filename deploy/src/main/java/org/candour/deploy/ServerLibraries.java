package org.candour.deploy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.candour.deploy.settings.StartupException;

/**
 * Temporary copies of the Jakarta Persistence and Mail libraries, for a command that uses them.
 * They are shipped only inside the application server's JAR, where a class loader cannot reach
 * them.
 */
final class ServerLibraries implements AutoCloseable {
  private static final List<String> NAMES =
      List.of(
          "angus-mail.jar",
          "jakarta.mail-api.jar",
          "jakarta.persistence-api.jar",
          "org.eclipse.persistence.asm.jar",
          "org.eclipse.persistence.core.jar",
          "org.eclipse.persistence.jpa.jar",
          "org.eclipse.persistence.jpa.jpql.jar");

  private final Path folder;

  ServerLibraries() throws IOException {
    folder = Files.createTempDirectory("candour-libraries");
  }

  /** Copies the libraries and returns their paths. */
  List<Path> extract(Installation installation) throws IOException, StartupException {
    try (ZipFile server = new ZipFile(ServerEdition.ofThisJava().jar(installation).toFile())) {
      for (String name : NAMES) {
        ZipEntry entry = server.getEntry("MICRO-INF/runtime/" + name);
        if (entry == null) {
          throw new IOException("the application server has no " + name);
        }
        try (InputStream content = server.getInputStream(entry)) {
          Files.copy(content, folder.resolve(name));
        }
      }
    }
    return NAMES.stream().map(folder::resolve).toList();
  }

  @Override
  public void close() throws IOException {
    for (String name : NAMES) {
      Files.deleteIfExists(folder.resolve(name));
    }
    Files.delete(folder);
  }
}
