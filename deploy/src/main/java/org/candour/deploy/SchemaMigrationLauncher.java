package org.candour.deploy;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.candour.deploy.database.DatabaseLogin;
import org.candour.deploy.settings.FileSettings;
import org.candour.deploy.settings.StartupException;
import org.jspecify.annotations.Nullable;

/**
 * Migrates the schema and updates grants before the server starts. The work runs in an isolated
 * class loader over the application's libraries, so that the server does not see the JDBC driver
 * and migrations twice.
 */
final class SchemaMigrationLauncher {
  private static final String MIGRATIONS = "org.candour.persistence.Schema";
  private static final String CHECK = "org.candour.persistence.StartupCheck";
  private static final String DRIVER = "com.mysql.cj.jdbc.Driver";
  private static final String CLEANER = "com.mysql.cj.jdbc.AbandonedConnectionCleanupThread";

  // Silences Flyway's progress messages at startup. Failures are still logged.
  private static final Logger FLYWAY_LOG = Logger.getLogger("org.flywaydb");

  static {
    FLYWAY_LOG.setLevel(Level.WARNING);
  }

  private SchemaMigrationLauncher() {}

  /**
   * Backs up an earlier release's data, migrates as the schema owner, grants privileges to the
   * runtime user and prints startup warnings.
   *
   * @return the JDBC URL with the connection options that the store requires
   */
  static String migrate(
      Path libraries, DatabaseLogin owner, DatabaseLogin runtime, PreUpgradeBackup before)
      throws StartupException {
    Thread thread = Thread.currentThread();
    ClassLoader previousLoader = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(jars(libraries), ClassLoader.getPlatformClassLoader())) {
      thread.setContextClassLoader(loader);
      try {
        return migrate(loader, owner, runtime, before);
      } catch (InvocationTargetException e) {
        // read the message while the loader is open, because it may need a class not yet loaded
        throw new StartupException(
            "The database's schema is not up to date: " + firstMessageLine(e.getCause()), e);
      }
    } catch (IOException | ReflectiveOperationException e) {
      throw new StartupException(
          "The migrations in " + libraries + " cannot be run: " + firstMessageLine(e), e);
    } finally {
      thread.setContextClassLoader(previousLoader);
    }
  }

  private static String migrate(
      URLClassLoader loader, DatabaseLogin owner, DatabaseLogin runtime, PreUpgradeBackup before)
      throws StartupException, ReflectiveOperationException, IOException {
    Class.forName(
        DRIVER, true,
        loader); // a driver registered by another class loader is not visible to this one
    Class<?> migrations = loader.loadClass(MIGRATIONS);
    String url = owner.url();
    String schema = String.valueOf(call(migrations, "behind", url, owner.user(), owner.password()));
    if (!schema.isEmpty()) {
      Class<?> backup = loader.loadClass(BackupCommand.WORK.get(BackupCommand.BACKUP));
      before.save(schema, owner, told -> String.valueOf(call(backup, "run", told)));
    }
    call(
        migrations,
        "bringUp",
        url,
        owner.user(),
        owner.password(),
        runtime.user(),
        runtime.password());
    String filesKey = FileSettings.keyPath(before.settings(), before.home()).toString();
    Class<?> check = loader.loadClass(CHECK);
    String warnings =
        String.valueOf(call(check, "run", url, owner.user(), owner.password(), filesKey));
    warnings.lines().forEach(System.err::println);
    String address =
        String.valueOf(call(migrations, "address", runtime.url(), owner.user(), owner.password()));
    call(loader.loadClass(CLEANER), "checkedShutdown");
    return address;
  }

  /**
   * Calls the static {@code run} method of a standalone database tool in an isolated class loader.
   *
   * @return the tool's result
   */
  static String runDatabaseTool(Path libraries, String type, String... arguments)
      throws ReflectiveOperationException, IOException {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(jars(libraries), ClassLoader.getPlatformClassLoader())) {
      thread.setContextClassLoader(loader);
      Class.forName(
          DRIVER, true,
          loader); // a driver registered by another class loader is not visible to this one
      String answered = String.valueOf(call(loader.loadClass(type), "run", arguments));
      call(loader.loadClass(CLEANER), "checkedShutdown");
      return answered;
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  static @Nullable Object call(Class<?> type, String method, String... arguments)
      throws ReflectiveOperationException {
    Class<?>[] types = Stream.of(arguments).map(String::getClass).toArray(Class<?>[]::new);
    return type.getMethod(method, types).invoke(null, (Object[]) arguments);
  }

  static URL[] jars(Path libraries) throws IOException {
    List<URL> jars = new ArrayList<>();
    try (Stream<Path> files = Files.list(libraries)) {
      for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
        jars.add(jar.toUri().toURL());
      }
    }
    return jars.toArray(URL[]::new);
  }

  private static String firstMessageLine(@Nullable Throwable cause) {
    return String.valueOf(cause == null ? "" : cause.getMessage())
        .lines()
        .findFirst()
        .orElse("no reason was given");
  }
}
