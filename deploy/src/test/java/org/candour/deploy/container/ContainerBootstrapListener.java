package org.candour.deploy.container;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.candour.deploy.Bootstrap;
import org.candour.deploy.Installation;
import org.candour.deploy.ServerEdition;
import org.candour.deploy.launch.JavaCommand;
import org.candour.deploy.launch.ProcessScopedResource;
import org.candour.deploy.launch.SeededDemo;
import org.candour.deploy.launch.TestClock;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;
import org.jboss.arquillian.container.test.api.Deployment;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Starts a demo's database before the first Arquillian test, using the launcher's code, and passes
 * the settings to Arquillian's server.
 */
public final class ContainerBootstrapListener implements TestExecutionListener {
  private static final ProcessScopedResource<Bootstrap> BOOTSTRAP =
      new ProcessScopedResource<>(ContainerBootstrapListener::bootstrap);

  @Override
  public void executionStarted(TestIdentifier test) {
    if (test.getSource().orElse(null) instanceof ClassSource source
        && deploys(source.getJavaClass())) {
      BOOTSTRAP.get();
    }
  }

  private static boolean deploys(Class<?> test) {
    return Stream.of(test.getMethods())
        .anyMatch(method -> method.isAnnotationPresent(Deployment.class));
  }

  private static Bootstrap bootstrap() {
    Path home = SeededDemo.copy("container-home");
    Properties properties = new Properties();
    properties.putAll(TestClock.settings());
    properties.setProperty("candour.home", home.toString());
    try {
      Installation installation = Installation.in(Path.of(System.getProperty("candour.test.dist")));
      System.setProperty(
          "candour.test.server", ServerEdition.ofThisJava().jar(installation).toString());
      Bootstrap bootstrap =
          Bootstrap.prepare(new LauncherSettings(properties, System.getenv()), installation);
      handOver(bootstrap, home);
      return bootstrap;
    } catch (StartupException e) {
      throw new IllegalStateException(e.getMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Arquillian splits its options at spaces, so it gets the relative path of an argument file. */
  private static void handOver(Bootstrap bootstrap, Path home) throws IOException {
    List<String> options = new ArrayList<>(JavaCommand.FAST_STARTUP);
    bootstrap
        .applicationProperties()
        .forEach((name, value) -> options.add("\"-D" + name + "=" + value + "\""));
    Files.write(home.resolve("server-options"), options);
    System.setProperty("candour.test.container-home", home.toString());
  }
}
