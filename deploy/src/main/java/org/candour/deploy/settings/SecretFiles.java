package org.candour.deploy.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads secrets from files: {@code NAME.file} names a file that holds the setting {@code NAME}. */
public final class SecretFiles {
  static final String SUFFIX = ".file";

  /** The settings that hold secrets. */
  public static final Set<String> SECRETS =
      Set.of(
          "candour.db.owner.password",
          "candour.db.password",
          "candour.files.store.secret",
          "candour.keycloak.secret",
          "candour.mail.oauth.secret",
          "candour.mail.password",
          "candour.organisation.secret",
          "candour.programs.secret",
          "candour.sign-in.secret",
          "candour.token");

  private SecretFiles() {}

  /** Returns the secrets that are given as files, by the name of their setting. */
  static Map<String, String> read(LauncherSettings settings) throws StartupException {
    Map<String, String> secrets = new HashMap<>();
    for (String name : SECRETS) {
      read(settings, name).ifPresent(secret -> secrets.put(name, secret));
    }
    return secrets;
  }

  /** Returns one secret, if it is given as a file. */
  public static Optional<String> read(LauncherSettings settings, String name)
      throws StartupException {
    Optional<String> file = settings.find(name + SUFFIX);
    return file.isEmpty()
        ? Optional.empty()
        : Optional.of(read(name + SUFFIX, Path.of(file.get())));
  }

  static String read(String setting, Path file) throws StartupException {
    try {
      requirePrivate(file, "the password in " + file);
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new StartupException(
          setting + " names " + file + ", which cannot be read: " + FileErrors.reason(e), e);
    }
  }

  static void requirePrivate(Path file, String secret) throws StartupException, IOException {
    if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
      throw new StartupException(
          "Any user on this host can read %s. Remove that permission: chmod o= %s."
              .formatted(secret, file));
    }
  }

  /** Replaces a file with one that only its owner can read. */
  public static Path write(Path file, String secret) throws IOException {
    Files.deleteIfExists(file);
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    return Files.writeString(file, secret);
  }
}
