package org.candour.deploy;

import java.io.IOException;
import java.net.URLClassLoader;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.deploy.settings.CannotStart;
import org.candour.deploy.settings.SettingNames;
import org.candour.deploy.settings.Settings;

/**
 * Warns about unknown settings and suggests the likely intended name, using the spelling suggester
 * in the application's libraries.
 */
final class Misspelt {
  private static final String NEAREST = "org.candour.rule.Nearest";

  /** The common prefix, which is ignored when comparing names. */
  private static final String OURS = "candour.";

  private Misspelt() {}

  /**
   * Prints a warning for each. Startup continues, because the name may belong to other software.
   */
  static void say(Settings settings) {
    for (String name : settings.unknown()) {
      System.err.println(
          "There is no setting "
              + name
              + ", so nothing goes by it."
              + meant(name).map(its -> " Did you mean " + its + "?").orElse(""));
    }
  }

  private static Optional<String> meant(String name) {
    String said = name.toLowerCase(Locale.ROOT).replace('_', '.');
    boolean ours = said.startsWith(OURS);
    List<String> known =
        SettingNames.all().stream()
            .filter(one -> one.startsWith(OURS) == ours)
            .map(one -> ours ? one.substring(OURS.length()) : one)
            .toList();
    try (URLClassLoader loader =
        new URLClassLoader(
            SchemaUpdate.jars(Installation.ofThisJar().libraries()),
            ClassLoader.getPlatformClassLoader())) {
      Optional<?> nearest =
          (Optional<?>)
              loader
                  .loadClass(NEAREST)
                  .getMethod("to", String.class, Collection.class)
                  .invoke(null, ours ? said.substring(OURS.length()) : said, known);
      return nearest.map(word -> (ours ? OURS : "") + word);
    } catch (IOException | ReflectiveOperationException | CannotStart e) {
      return Optional.empty(); // the warning is still printed, without a suggestion
    }
  }
}
