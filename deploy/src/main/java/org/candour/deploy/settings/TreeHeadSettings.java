package org.candour.deploy.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;

/**
 * Settings for signed tree heads: the signing key, the directory that stores heads outside the
 * database, and the signing interval. By default both are in the data directory, where the key is
 * generated, readable only by its owner.
 *
 * @param seconds the interval between signing runs
 */
public record TreeHeadSettings(Path key, Path folder, int seconds) {
  private static final int DEFAULT_SECONDS = 300;
  private static final int MAX_SECONDS = 3_600;

  /** Validates the settings and ensures that the key exists. */
  public static TreeHeadSettings fromSettings(LauncherSettings settings, DataDirectory home)
      throws StartupException {
    return new TreeHeadSettings(
        key(settings, home), folder(settings, home.folder()), seconds(settings));
  }

  /** Returns the external head directory for this data directory. */
  public static Path folder(LauncherSettings settings, Path home) {
    return settings
        .find("candour.heads.folder")
        .map(Path::of)
        .orElse(home.resolve("heads"))
        .toAbsolutePath()
        .normalize();
  }

  /** Returns the path of the signing key for this data directory. */
  public static Path keyPath(LauncherSettings settings, Path home) {
    return settings
        .find("candour.heads.key")
        .map(Path::of)
        .orElse(home.resolve("keys").resolve("heads.pem"));
  }

  /** Returns the settings as application properties. */
  public Map<String, String> applicationProperties() {
    return Map.of(
        "candour.heads.key", key.toString(),
        "candour.heads.folder", folder.toString(),
        "candour.heads.seconds", Integer.toString(seconds));
  }

  /** Validates and returns the signing interval. */
  public static int seconds(LauncherSettings settings) throws StartupException {
    return settings.number(
        "candour.heads.seconds", "number of seconds", DEFAULT_SECONDS, 1, MAX_SECONDS);
  }

  private static Path key(LauncherSettings settings, DataDirectory home) throws StartupException {
    if (settings.find("candour.heads.key").isPresent()) {
      return validateConfiguredKey(Path.of(settings.find("candour.heads.key").get()));
    }
    Path file = home.folder("keys").resolve("heads.pem");
    try {
      Path path = Files.exists(file) ? file : generateKey(file);
      new KeyFileValidator(path).requireSigningKey();
      return path;
    } catch (IOException | NoSuchAlgorithmException e) {
      throw new StartupException("The key " + file + " cannot be created: " + e.getMessage(), e);
    }
  }

  /** Fails unless the file holds a signing key that other users cannot read. */
  public static Path validateConfiguredKey(Path file) throws StartupException {
    try {
      SecretFiles.requirePrivate(file, "the key in " + file + " and sign as this service");
      new KeyFileValidator(file).requireSigningKey();
    } catch (IOException e) {
      throw new StartupException(
          "candour.heads.key names " + file + ", which cannot be read: " + FileErrors.reason(e), e);
    }
    return file.toAbsolutePath().normalize();
  }

  private static Path generateKey(Path file) throws IOException, NoSuchAlgorithmException {
    byte[] pkcs8 =
        KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
    String pem =
        "-----BEGIN PRIVATE KEY-----\n"
            + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(pkcs8)
            + "\n-----END PRIVATE KEY-----\n";
    return Files.move(SecretFiles.write(file.resolveSibling("heads.new"), pem), file);
  }
}
