package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  Map<String, String> fingerprints() throws IOException {
    Map<String, String> keyIds = new LinkedHashMap<>();
    if (Files.exists(heads)) {
      keyIds.put(SIGNING_KEY_FILE, signingKeyId(heads));
    }
    if (Files.exists(files)) {
      keyIds.put(ATTACHMENT_KEY_FILE, fileKeyFingerprint(files));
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

  private static String fileKeyFingerprint(Path file) throws IOException {
    return ByteString.of(FileKeys.read(file).of(FINGERPRINT_TENANT).getEncoded())
        .sha256()
        .hex()
        .substring(0, 16);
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
  boolean copyTo(Path folder) throws IOException {
    if (fingerprints().isEmpty()) {
      return false;
    }
    BackupFolder.createPrivateDirectory(folder);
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
    Files.createFile(
        to, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.write(to, Files.readAllBytes(from));
  }

  /**
   * Checks that the backup's attachment key is installed or can be installed.
   *
   * @param from the directory with the copies; empty if they are lost
   * @param keyIds the fingerprints recorded in the backup
   */
  void check(Optional<Path> from, JsonNode keyIds) throws IOException, ImportException {
    String opens = keyIds.path(ATTACHMENT_KEY_FILE).asText();
    if (Files.exists(files)) {
      if (!opens.isEmpty() && !fileKeyFingerprint(files).equals(opens)) {
        throw new ImportException(
            "The key in "
                + files
                + " is not the key that encrypted this backup's attachments. Move it away,"
                + " and specify the directory with the backup's keys.");
      }
      return;
    }
    if (from.isEmpty() || opens.isEmpty()) {
      return;
    }
    Path copy = from.get().resolve(ATTACHMENT_KEY_FILE);
    if (!Files.exists(copy) || !fileKeyFingerprint(copy).equals(opens)) {
      throw new ImportException(
          "The key of this backup, "
              + ATTACHMENT_KEY_FILE
              + ", is not in "
              + from.get()
              + ". Attachments cannot be decrypted without it. Specify the keys"
              + " directory after the backup directory. If the keys are lost, pass "
              + NONE
              + " instead to restore everything else.");
    }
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
