package org.candour.deploy.database;

import java.nio.file.Path;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/** The MariaDB that the tests run, chosen as the service chooses its own. */
public final class TestMariaDb {
  public static final MariaDbBinaries PROGRAMS = locate();

  private TestMariaDb() {}

  private static MariaDbBinaries locate() {
    Path bundled = Path.of(System.getProperty("candour.test.dist", "target/dist"), "mariadb");
    try {
      return MariaDbLocator.locate(bundled, LauncherSettings.ofThisProcess());
    } catch (StartupException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }
}
