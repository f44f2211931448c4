package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.cases.files.FileKeys;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import org.candour.proof.SigningKey;
import org.candour.proof.VerificationKey;

/**
 * The service's two key files: one signs tree heads and the other decrypts attachments. They are
 * stored apart from a backup, which records only their fingerprints.
 *
 * @param heads the path of the signing key
 * @param files the path of the attachment key
 */
record ServiceKeyFiles(Path heads, Path files) {
  /** Passed instead of a directory, so that keys are neither copied nor required. */
  static final String NONE = "no-keys";

  private static final String SIGNING_KEY_FILE = "heads.pem";
  private static final String ATTACHMENT_KEY_FILE = "files.key";
  private static final PartnershipId FINGERPRINT_TENANT = new PartnershipId("backup");

  /** Returns the fingerprints of the keys that exist, by file name. */
  Map<String, String> fingerprints() throws IOException, ImportException {
    Map<String, String> keyIds = new LinkedHashMap<>();
    if (Files.exists(heads)) {
      keyIds.put(SIGNING_KEY_FILE, signingKeyId(heads));
    }
    if (Files.exists(files)) {
      keyIds.put(ATTACHMENT_KEY_FILE, fingerprint(readFilesKey(files)));
    }
    return keyIds;
  }

  /** Returns the signing key, if present. */
  Optional<SigningKey> signingKey() throws IOException {
    return Files.exists(heads)
        ? Optional.of(SigningKey.ofPem(Files.readString(heads)))
        : Optional.empty();
  }

  /**
   * Returns the keys trusted for a backup's signature: the installed key and the copy in this
   * directory.
   */
  List<VerificationKey> trusted(Optional<Path> copies) throws IOException {
    List<VerificationKey> all = new ArrayList<>();
    signingKey().ifPresent(key -> all.add(key.publicKey()));
    if (copies.isPresent()) {
      new ServiceKeyFiles(copies.get().resolve(SIGNING_KEY_FILE), files)
          .signingKey()
          .ifPresent(key -> all.add(key.publicKey()));
    }
    return all;
  }

  private static String signingKeyId(Path file) throws IOException {
    return SigningKey.ofPem(Files.readString(file)).publicKey().id();
  }

  static FileKeys readFilesKey(Path file) throws IOException, ImportException {
    try {
      return FileKeys.read(file);
    } catch (IllegalArgumentException e) {
      throw new ImportException(
          "The files key in " + file + " is damaged. Restore it from your copy.", e);
    }
  }

  private static String fingerprint(FileKeys key) {
    return ByteString.of(key.of(FINGERPRINT_TENANT).getEncoded()).sha256().hex().substring(0, 16);
  }

  /** Returns where a files key is kept after it has been replaced: beside its successor. */
  static Path retiredPath(Path successor, FileKeys retired) {
    return Path.of(successor + "." + fingerprint(retired));
  }

  /** Returns the files keys that this one has replaced, as far as they are still beside it. */
  static List<FileKeys> retiredKeys(Path successor) throws IOException, ImportException {
    Path key = successor.toAbsolutePath().normalize();
    List<FileKeys> retired = new ArrayList<>();
    try (Stream<Path> siblings = Files.list(key.resolveSibling("."))) {
      for (Path file : siblings.map(Path::normalize).sorted().toList()) {
        if (file.toString().matches(Pattern.quote(key + ".") + "[0-9a-f]{16}")) {
          retired.add(readFilesKey(file));
        }
      }
    }
    return retired;
  }

  /** Rejects a target directory that already exists. */
  static void rejectExisting(String folder) throws ImportException {
    if (!folder.equals(NONE) && Files.exists(Path.of(folder))) {
      throw new ImportException(
          "Something already exists at "
              + folder
              + ". Specify a new directory for the keys, as the argument after the"
              + " backup directory.");
    }
  }

  /**
   * Copies the keys into a directory readable only by its owner. Returns false if there are none.
   */
  boolean copyTo(Path folder) throws IOException, ImportException {
    if (fingerprints().isEmpty()) {
      return false;
    }
    PrivateFiles.createDirectory(folder);
    if (Files.exists(heads)) {
      copy(heads, folder.resolve(SIGNING_KEY_FILE));
    }
    if (Files.exists(files)) {
      copy(files, folder.resolve(ATTACHMENT_KEY_FILE));
    }
    return true;
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.resolveSibling("."));
    PrivateFiles.write(to, Files.readAllBytes(from));
  }

  /** The files key that a backup was made with, and the one that has replaced it since. */
  record KeyChange(FileKeys retired, FileKeys current) {}

  /**
   * Checks that the backup's files key is installed, can be installed, or is a retired key that
   * lies beside the one to be used.
   *
   * @param from the directory with the copies; empty if they are lost
   * @param keyIds the fingerprints recorded in the backup
   * @return the change that the restored data needs if its key was retired
   */
  Optional<KeyChange> check(Optional<Path> from, JsonNode keyIds)
      throws IOException, ImportException {
    String wanted = keyIds.path(ATTACHMENT_KEY_FILE).asText();
    boolean installed = Files.exists(files);
    if (wanted.isEmpty() || (!installed && from.isEmpty())) {
      return Optional.empty();
    }
    Path file = installed ? files : from.orElseThrow().resolve(ATTACHMENT_KEY_FILE);
    if (Files.exists(file)) {
      FileKeys current = readFilesKey(file);
      if (fingerprint(current).equals(wanted)) {
        return Optional.empty();
      }
      for (FileKeys retired : retiredKeys(file)) {
        if (fingerprint(retired).equals(wanted)) {
          return Optional.of(new KeyChange(retired, current));
        }
      }
    }
    throw new ImportException(
        installed
            ? ("The key in %s is not the key that encrypted this backup's attachments. If it has"
                    + " replaced that key, put the old one at %s.%s. Otherwise move it away, and"
                    + " specify the directory with the backup's keys.")
                .formatted(files, files, wanted)
            : ("The key of this backup, %s, is not in %s. Attachments cannot be decrypted without"
                    + " it. Specify the keys directory after the backup directory. If the keys are"
                    + " lost, pass %s instead to restore everything else.")
                .formatted(ATTACHMENT_KEY_FILE, from.orElseThrow(), NONE));
  }

  /** Installs any missing keys from this directory. */
  void installFrom(Path folder) throws IOException {
    if (!Files.exists(heads) && Files.exists(folder.resolve(SIGNING_KEY_FILE))) {
      copy(folder.resolve(SIGNING_KEY_FILE), heads);
    }
    if (!Files.exists(files) && Files.exists(folder.resolve(ATTACHMENT_KEY_FILE))) {
      copy(folder.resolve(ATTACHMENT_KEY_FILE), files);
    }
  }
}
