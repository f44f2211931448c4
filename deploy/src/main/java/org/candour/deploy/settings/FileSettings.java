package org.candour.deploy.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Settings for attachment storage. Unless another key file is configured, the encryption key is
 * generated in the data directory, readable only by its owner.
 */
public record FileSettings(Path key, Map<String, String> others) {
  private static final String CONVERTER = "candour.files.converter";
  private static final String CONVERTER_SECONDS = "candour.files.converter.seconds";
  private static final String CREDENTIALS = "candour.files.store.credentials";
  private static final String KEY = "candour.files.key";
  private static final String LARGEST = "candour.files.largest";
  private static final String SCANNER = "candour.files.scanner";
  private static final String STORE = "candour.files.store";
  private static final int BYTES = 32;

  /** Validates the settings and ensures that the key exists. */
  public static FileSettings fromSettings(LauncherSettings settings, DataDirectory home)
      throws StartupException {
    Map<String, String> others = validated(settings);
    return new FileSettings(key(settings, home), others);
  }

  /** Validates and returns the settings other than the key. */
  public static Map<String, String> validated(LauncherSettings settings) throws StartupException {
    Map<String, String> others = new HashMap<>();
    settings
        .matching(LARGEST, "[1-9][0-9]{0,2}", "a number of megabytes from 1 to 999")
        .ifPresent(value -> others.put(LARGEST, value));
    settings
        .matching(SCANNER, ".+:[0-9]{1,5}", "a host and port, such as localhost:3310")
        .ifPresent(value -> others.put(SCANNER, value));
    Optional<String> converter =
        settings.matching(CONVERTER, "none|/.+", "none, or the full path of LibreOffice's soffice");
    if (converter
        .filter(path -> !path.equals("none") && !Files.isExecutable(Path.of(path)))
        .isPresent()) {
      throw new StartupException(
          CONVERTER
              + " is "
              + converter.get()
              + ", which is not a program that this user can run.");
    }
    converter.ifPresent(value -> others.put(CONVERTER, value));
    settings
        .matching(CONVERTER_SECONDS, "[1-9][0-9]?", "a number of seconds from 1 to 99")
        .ifPresent(value -> others.put(CONVERTER_SECONDS, value));
    others.putAll(bucket(settings));
    return Map.copyOf(others);
  }

  /** Validates and returns the bucket's settings. Empty if files are stored in the database. */
  static Map<String, String> bucket(LauncherSettings settings) throws StartupException {
    Map<String, String> bucket = new HashMap<>();
    Optional<String> store =
        settings.matching(STORE, "https?://[^?# ]+[^/?# ]", "the URL of an S3 bucket");
    if (store.isPresent()) {
      bucket.put(STORE, store.get());
      String credentials =
          settings.matching(CREDENTIALS, "keys|instance", "keys or instance").orElse("keys");
      bucket.put(CREDENTIALS, credentials);
      for (String part :
          credentials.equals("keys") ? List.of("region", "id", "secret") : List.of("region")) {
        String name = STORE + "." + part;
        bucket.put(name, settings.require(name, STORE));
      }
    }
    return bucket;
  }

  /** Fails while it is not known which of two keys the stored data has. */
  public static void requireNoKeyChange(Path key) throws StartupException {
    Path next = Path.of(key + ".next");
    if (Files.exists(next)) {
      throw new StartupException(
          "A change of the files key has not finished. Keep "
              + next
              + ", and run replace-files-key again.");
    }
  }

  /** Returns the settings as application properties. */
  public Map<String, String> applicationProperties() {
    Map<String, String> all = new HashMap<>(others);
    all.put(KEY, key.toString());
    return Map.copyOf(all);
  }

  /** Returns the path of the key file for this data directory. */
  public static Path keyPath(LauncherSettings settings, Path home) {
    return settings.find(KEY).map(Path::of).orElse(home.resolve("keys").resolve("files.key"));
  }

  private static Path key(LauncherSettings settings, DataDirectory home) throws StartupException {
    boolean named = settings.find(KEY).isPresent();
    home.folder("keys");
    Path file = keyPath(settings, home.folder());
    requireNoKeyChange(file);
    if (!named && !Files.exists(file)) {
      try {
        generateKey(file);
      } catch (IOException e) {
        throw new StartupException(
            "The file encryption key " + file + " cannot be created: " + FileErrors.reason(e), e);
      }
    }
    return validateKey(file);
  }

  /** Fails unless the file holds an encryption key that other users cannot read. */
  public static Path validateKey(Path file) throws StartupException {
    try {
      SecretFiles.requirePrivate(file, "the key in " + file + " and decrypt every attachment");
      new KeyFileValidator(file).requireSecret(BYTES);
    } catch (IOException e) {
      throw new StartupException(
          "The file encryption key " + file + " cannot be read: " + FileErrors.reason(e), e);
    }
    return file.toAbsolutePath().normalize();
  }

  private static void generateKey(Path file) throws IOException {
    byte[] key = new byte[BYTES];
    new SecureRandom().nextBytes(key);
    String text = Base64.getEncoder().encodeToString(key) + "\n";
    Files.move(SecretFiles.write(file.resolveSibling("files.new"), text), file);
  }
}
