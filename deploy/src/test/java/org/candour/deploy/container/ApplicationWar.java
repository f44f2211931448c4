package org.candour.deploy.container;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.importer.ExplodedImporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * Builds the application's WAR as shipped, with tests added. Each test class starts a server, so
 * keep them few.
 */
public final class ApplicationWar {
  private static final String DESCRIPTOR = "WEB-INF/payara-web.xml";

  private ApplicationWar() {}

  /** Returns the archive for a {@code @Deployment} method. */
  public static WebArchive with(Class<?>... tests) {
    Path application = Path.of(System.getProperty("candour.test.dist"), "lib/candour");
    WebArchive war =
        ShrinkWrap.create(ExplodedImporter.class, "candour.war")
            .importDirectory(application.toFile())
            .as(WebArchive.class)
            .addClass(SeedingWaiter.class)
            .addClasses(tests);
    war.delete(DESCRIPTOR);
    return war.add(new StringAsset(descriptor(application)), DESCRIPTOR);
  }

  /** The server unpacks the WAR elsewhere, so the path to its libraries must be absolute. */
  private static String descriptor(Path application) {
    String libraries = application.resolveSibling("third-party").toUri().toString();
    try {
      return Files.readString(application.resolve(DESCRIPTOR))
          .replace("../third-party/", libraries.replace(":", "\\:").replace("&", "&amp;"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
