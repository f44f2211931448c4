package org.candour.deploy.container;

import java.nio.file.Path;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.importer.ExplodedImporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * Builds the application's WAR as shipped, with tests added. Each test class starts a server, so
 * keep them few.
 */
public final class ApplicationWar {
  private ApplicationWar() {}

  /** Returns the archive for a {@code @Deployment} method. */
  public static WebArchive with(Class<?>... tests) {
    Path application = Path.of(System.getProperty("candour.test.dist"), "lib/candour");
    return ShrinkWrap.create(ExplodedImporter.class, "candour.war")
        .importDirectory(application.toFile())
        .as(WebArchive.class)
        .addClasses(tests);
  }
}
