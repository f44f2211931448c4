package org.candour.deploy.settings;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads settings by MicroProfile Config's rules, before the application server is available: system
 * properties first, then the environment, where {@code candour.db.url} may also be written {@code
 * CANDOUR_DB_URL}. An empty value counts as absent.
 */
public final class LauncherSettings {
  private static final Pattern PUBLIC =
      Pattern.compile(
          "(https://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+\\])"
              + "|http://(localhost|127\\.0\\.0\\.1|\\[::1\\]))(:[0-9]{1,5})?/?");

  private final Properties properties;
  private final Map<String, String> environment;

  public LauncherSettings(Properties properties, Map<String, String> environment) {
    this.properties = properties;
    this.environment = Map.copyOf(environment);
  }

  /** Returns the settings from this process's system properties and environment. */
  public static LauncherSettings ofThisProcess() {
    return new LauncherSettings(System.getProperties(), System.getenv());
  }

  /** Returns these settings with each secret that is given as a file read from it. */
  public LauncherSettings withSecretFiles() throws StartupException {
    Properties all = new Properties();
    properties
        .stringPropertyNames()
        .forEach(name -> all.setProperty(name, properties.getProperty(name)));
    all.putAll(SecretFiles.read(this));
    return new LauncherSettings(all, environment);
  }

  /** Returns a setting's value, if it is set. */
  public Optional<String> find(String name) {
    String inEnvironment = name.replaceAll("[^A-Za-z0-9]", "_");
    return nonBlank(properties.getProperty(name))
        .or(() -> nonBlank(environment.get(name)))
        .or(() -> nonBlank(environment.get(inEnvironment)))
        .or(() -> nonBlank(environment.get(inEnvironment.toUpperCase(Locale.ROOT))));
  }

  /** Returns the given names that have a known prefix but match no setting. */
  public Set<String> unknown() {
    return SettingNames.unknown(properties.stringPropertyNames(), environment);
  }

  /** Returns a setting that is required because the setting {@code because} is set. */
  public String require(String name, String because) throws StartupException {
    return find(name)
        .orElseThrow(
            () ->
                new StartupException(
                    "Set " + name + ": it is required when " + because + " is set."));
  }

  /** Reads a port number from 1 to 65535. */
  public int port(String name, int otherwise) throws StartupException {
    return number(name, "port number", otherwise, 1, 65_535);
  }

  /** Reads an integer within the given inclusive bounds. */
  public int number(String name, int otherwise, int minimum, int maximum) throws StartupException {
    return number(name, "number", otherwise, minimum, maximum);
  }

  int number(String name, String expected, int otherwise, int minimum, int maximum)
      throws StartupException {
    String value = find(name).orElse(Integer.toString(otherwise));
    if (!value.matches("[0-9]{1,5}")
        || Integer.parseInt(value) < minimum
        || Integer.parseInt(value) > maximum) {
      throw invalid(name, "a " + expected + " from " + minimum + " to " + maximum, value);
    }
    return Integer.parseInt(value);
  }

  /**
   * Validates and returns the service's public URL, which must use HTTPS unless it is a loopback
   * address. The application reads the same setting itself.
   */
  public Optional<String> publicAddress() throws StartupException {
    return matching(
        "candour.address.public",
        PUBLIC.pattern(),
        "a URL such as https://candour.example.org, without a path");
  }

  public boolean flag(String name, boolean otherwise) throws StartupException {
    return matching(name, "true|false", "true or false").map(Boolean::valueOf).orElse(otherwise);
  }

  /** Returns a setting, refusing a value that does not match the pattern. */
  public Optional<String> matching(String name, String pattern, String expected)
      throws StartupException {
    Optional<String> value = find(name);
    if (value.isPresent() && !value.get().matches(pattern)) {
      throw invalid(name, expected, value.get());
    }
    return value;
  }

  private static StartupException invalid(String name, String expected, String value) {
    return new StartupException(name + " must be " + expected + ". It is \"" + value + "\".");
  }

  private static Optional<String> nonBlank(@Nullable String value) {
    return Optional.ofNullable(value).map(String::strip).filter(text -> !text.isEmpty());
  }
}
