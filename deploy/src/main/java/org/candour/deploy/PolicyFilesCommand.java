package org.candour.deploy;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URLClassLoader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * The {@code java -jar candour.jar policy} command. Delegates to the policy tooling in the
 * application's libraries.
 */
final class PolicyFilesCommand {
  static final String COMMAND = "policy";
  private static final String COMMAND_CLASS = "org.candour.config.cli.PolicyCommand";
  private static final int EXIT_FAILURE = 2;

  private PolicyFilesCommand() {}

  static int run(List<String> arguments, LauncherSettings settings) {
    Map<String, String> service = new HashMap<>();
    settings.find("candour.service").ifPresent(address -> service.put("address", address));
    settings.find("candour.token").ifPresent(token -> service.put("token", token));
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(
            SchemaMigrationLauncher.jars(Installation.ofThisJar().libraries()),
            ClassLoader.getPlatformClassLoader())) {
      thread.setContextClassLoader(
          loader); // the calendars load their parts through the context class loader
      return (int)
          loader
              .loadClass(COMMAND_CLASS)
              .getMethod("run", List.class, Map.class, PrintStream.class)
              .invoke(null, List.copyOf(arguments), service, System.out);
    } catch (StartupException e) {
      System.err.println(e.getMessage());
    } catch (InvocationTargetException e) {
      System.err.println(
          "It could not be done, by a fault of this program and not of yours. Please report it with"
              + " this: "
              + e.getCause());
    } catch (ReflectiveOperationException | IOException e) {
      System.err.println("It could not be done, for a reason that is not known: " + e);
    } finally {
      thread.setContextClassLoader(before);
    }
    return EXIT_FAILURE;
  }
}
