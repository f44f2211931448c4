package org.candour.deploy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.candour.deploy.check.CheckResult;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.settings.StartupException;

/**
 * Gives the launcher access to the {@link ApplicationTools}. They run in a temporary, isolated
 * class loader, so that the server does not see the application's libraries twice.
 */
final class ApplicationBridge {
  private static final String ENTRY_POINT = "org.candour.deploy.tools.ApplicationEntryPoint";

  /** The types that both sides use, and which must therefore be loaded only once. */
  private static final Map<String, Class<?>> SHARED_TYPES =
      Map.of(
          ApplicationTools.class.getName(),
          ApplicationTools.class,
          DatabaseLogin.class.getName(),
          DatabaseLogin.class,
          CheckResult.class.getName(),
          CheckResult.class,
          CheckResult.Status.class.getName(),
          CheckResult.Status.class);

  /** Work that uses the tools. They are valid only until it returns. */
  @FunctionalInterface
  interface Task<T> {
    T run(ApplicationTools tools) throws StartupException, IOException;
  }

  // Held in a field so that garbage collection does not reset its level.
  private static final Logger FLYWAY_LOG = Logger.getLogger("org.flywaydb");

  static {
    // Its progress messages would mix with a command's output. Failures are still logged.
    FLYWAY_LOG.setLevel(Level.WARNING);
  }

  private ApplicationBridge() {}

  /** Runs a task with the tools of an installation and returns its result. */
  static <T> T call(Installation installation, Task<T> task)
      throws StartupException, IOException, ApplicationToolException {
    return call(installation, List.of(), task);
  }

  /** Like {@link #call}, for a task that opens the store or sends email. */
  static <T> T callWithPersistence(Installation installation, Task<T> task)
      throws StartupException, IOException, ApplicationToolException {
    try (ServerLibraries libraries = new ServerLibraries()) {
      return call(installation, libraries.extract(installation), task);
    }
  }

  private static <T> T call(Installation installation, List<Path> libraries, Task<T> task)
      throws StartupException, IOException, ApplicationToolException {
    Thread thread = Thread.currentThread();
    ClassLoader previousLoader = thread.getContextClassLoader();
    try (URLClassLoader loader = new IsolatedClassLoader(classPath(installation, libraries))) {
      thread.setContextClassLoader(loader); // some libraries find their services through it
      try (ApplicationTools tools =
          loader
              .loadClass(ENTRY_POINT)
              .asSubclass(ApplicationTools.class)
              .getConstructor()
              .newInstance()) {
        return task.run(tools);
      } catch (ReflectiveOperationException | RuntimeException | Error e) {
        // includes errors: an uncaught one would exit with 1, which reports a damaged audit trail
        throw new ApplicationToolException(e);
      }
    } finally {
      thread.setContextClassLoader(previousLoader);
    }
  }

  private static URL[] classPath(Installation installation, List<Path> libraries)
      throws IOException {
    for (Path part : List.of(installation.classes(), installation.thirdPartyClassPath())) {
      if (!Files.exists(part)) {
        throw new IOException("the installation is incomplete: " + part + " is missing");
      }
    }
    List<URL> urls = new ArrayList<>();
    urls.add(installation.classes().toUri().toURL());
    try (Stream<Path> files = Files.list(installation.libraries())) {
      for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
        urls.add(jar.toUri().toURL());
      }
    }
    urls.add(installation.thirdPartyClassPath().toUri().toURL());
    for (Path jar : libraries) {
      urls.add(jar.toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }

  private static final class IsolatedClassLoader extends URLClassLoader {
    static {
      registerAsParallelCapable();
    }

    IsolatedClassLoader(URL[] classPath) {
      super(classPath, ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      Class<?> shared = SHARED_TYPES.get(name);
      return shared != null ? shared : super.findClass(name);
    }
  }
}
