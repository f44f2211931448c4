package org.candour.deploy.container;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;
import org.candour.deploy.Bootstrap;
import org.candour.deploy.Installation;
import org.candour.deploy.launch.ProcessScopedResource;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Starts the database once for all in-container tests, using the launcher's code, and passes the
 * settings to their server. Settings given to the tests apply, so {@code -Dcandour.db.url=...} runs
 * them against another database.
 */
public final class ContainerBootstrapListener implements LauncherSessionListener {
  private static final ProcessScopedResource<Bootstrap> GROUND =
      new ProcessScopedResource<>(
          () -> bootstrap(Path.of(System.getProperty("candour.test.dist"))));

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    if (System.getProperty("candour.test.dist") != null) {
      GROUND.get();
    }
  }

  private static Bootstrap bootstrap(Path dist) {
    Properties properties = new Properties();
    properties.putAll(System.getProperties());
    properties.setProperty(
        "candour.home", Path.of("target/it", "container-home-" + UUID.randomUUID()).toString());
    try {
      Bootstrap bootstrap =
          Bootstrap.prepare(
              new LauncherSettings(properties, System.getenv()), Installation.in(dist));
      handOver(bootstrap.applicationProperties(), bootstrap.home().folder());
      return bootstrap;
    } catch (StartupException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  private static void handOver(Map<String, String> settings, Path home) {
    settings.forEach(System::setProperty);
    System.setProperty(
        "candour.test.server-options",
        settings.entrySet().stream()
            .map(setting -> "-D" + setting.getKey() + "=" + setting.getValue())
            .collect(Collectors.joining(" "))
            .replace("&", "&amp;")); // it is inserted into arquillian.xml without escaping
    System.setProperty("candour.test.runtime", home.resolve("server/runtime").toString());
  }
}
