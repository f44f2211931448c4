package org.candour.deploy;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.SettingNames;
import org.candour.deploy.settings.StartupException;

/**
 * Warns about unknown settings and suggests the likely intended name, using the spelling suggester
 * in the application's libraries.
 */
final class UnknownSettingWarner {
  /** The common prefix, which is ignored when comparing names. */
  private static final String PREFIX = "candour.";

  private UnknownSettingWarner() {}

  /**
   * Prints a warning for each. Startup continues, because the name may belong to other software.
   */
  static void warn(LauncherSettings settings) {
    for (String name : settings.unknown()) {
      System.err.println(
          "Unknown setting "
              + name
              + " is ignored."
              + suggest(name).map(suggestion -> " Did you mean " + suggestion + "?").orElse(""));
    }
  }

  private static Optional<String> suggest(String name) {
    String normalised = name.toLowerCase(Locale.ROOT).replace('_', '.');
    boolean ours = normalised.startsWith(PREFIX);
    List<String> known =
        SettingNames.all().stream()
            .filter(setting -> setting.startsWith(PREFIX) == ours)
            .map(setting -> ours ? setting.substring(PREFIX.length()) : setting)
            .toList();
    String input = ours ? normalised.substring(PREFIX.length()) : normalised;
    try {
      Optional<String> nearest =
          ApplicationBridge.call(
              Installation.ofThisJar(), tools -> tools.suggestSpelling(input, known));
      return nearest.map(word -> (ours ? PREFIX : "") + word);
    } catch (IOException | ApplicationToolException | StartupException e) {
      return Optional.empty(); // the warning is still printed, without a suggestion
    }
  }
}
