package org.candour.deploy.benchmark;

import java.nio.file.Path;
import java.util.Properties;
import java.util.UUID;
import org.candour.deploy.Bootstrap;
import org.candour.deploy.Installation;
import org.candour.deploy.launch.ProcessScopedResource;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/** An empty, migrated database and its keys, for a benchmark that runs without the server. */
final class BenchmarkDatabase {
  private static final ProcessScopedResource<Bootstrap> BOOTSTRAP =
      new ProcessScopedResource<>(BenchmarkDatabase::prepare);

  private BenchmarkDatabase() {}

  /** Returns a setting that the launcher would give the application. */
  static String setting(String name) {
    return BOOTSTRAP.get().applicationProperties().get(name);
  }

  private static Bootstrap prepare() {
    Properties properties = new Properties();
    properties.setProperty("candour.home", "target/it/benchmark-" + UUID.randomUUID());
    try {
      return Bootstrap.prepare(
          new LauncherSettings(properties, System.getenv()),
          Installation.in(Path.of(System.getProperty("candour.test.dist"))));
    } catch (StartupException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }
}
