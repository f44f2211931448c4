package org.candour.persistence.whole;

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
import org.candour.casework.files.FileKeys;
import org.candour.proof.Octets;
import org.candour.proof.PublicKeyOf;
import org.candour.proof.SigningKey;
import org.candour.tenancy.PartnershipId;

/**
 * The service's two key files: one signs tree heads and the other decrypts attachments. They are
 * stored apart from a backup, which records only their fingerprints.
 *
 * @param heads the path of the signing key
 * @param files the path of the attachment key
 */
record KeysFolder(Path heads, Path files) {
  /** Passed instead of a directory, so that keys are neither copied nor required. */
  static final String NONE = "no-keys";

  private static final String SIGNS = "heads.pem";
  private static final String OPENS = "files.key";
  private static final PartnershipId NOBODY = new PartnershipId("backup");

  /** Returns the fingerprints of the keys that exist, by file name. */
  Map<String, String> which() throws IOException {
    Map<String, String> which = new LinkedHashMap<>();
    if (Files.exists(heads)) {
      which.put(SIGNS, signs(heads));
    }
    if (Files.exists(files)) {
      which.put(OPENS, opens(files));
    }
    return which;
  }

  /** Returns the signing key, if present. */
  Optional<SigningKey> signing() throws IOException {
    return Files.exists(heads)
        ? Optional.of(SigningKey.ofPem(Files.readString(heads)))
        : Optional.empty();
  }

  /**
   * Returns the keys trusted for a backup's signature: the installed key and the copy in this
   * directory.
   */
  List<PublicKeyOf> trusted(Optional<Path> copies) throws IOException {
    List<PublicKeyOf> all = new ArrayList<>();
    signing().ifPresent(key -> all.add(key.known()));
    if (copies.isPresent()) {
      new KeysFolder(copies.get().resolve(SIGNS), files)
          .signing()
          .ifPresent(key -> all.add(key.known()));
    }
    return all;
  }

  private static String signs(Path file) throws IOException {
    return SigningKey.ofPem(Files.readString(file)).known().id();
  }

  private static String opens(Path file) throws IOException {
    return Octets.of(FileKeys.read(file).of(NOBODY).getEncoded()).sha256().hex().substring(0, 16);
  }

  /** Rejects a target directory that already exists. */
  static void refuseTaken(String folder) throws CannotImport {
    if (!folder.equals(NONE) && Files.exists(Path.of(folder))) {
      throw new CannotImport(
          "There is something at "
              + folder
              + " already. Name another folder for the keys, after that of the backup.");
    }
  }

  /**
   * Copies the keys into a directory readable only by its owner. Returns false if there are none.
   */
  boolean copyTo(Path folder) throws IOException {
    if (which().isEmpty()) {
      return false;
    }
    BackupFolder.ownersFolder(folder);
    if (Files.exists(heads)) {
      copy(heads, folder.resolve(SIGNS));
    }
    if (Files.exists(files)) {
      copy(files, folder.resolve(OPENS));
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
   * @param which the fingerprints recorded in the backup
   */
  void check(Optional<Path> from, JsonNode which) throws IOException, CannotImport {
    String opens = which.path(OPENS).asText();
    if (Files.exists(files)) {
      if (!opens.isEmpty() && !opens(files).equals(opens)) {
        throw new CannotImport(
            "The key in "
                + files
                + " is not the one by which the attached files of this backup were encrypted. Move"
                + " it away, and name the folder with the keys of the backup.");
      }
      return;
    }
    if (from.isEmpty() || opens.isEmpty()) {
      return;
    }
    Path copy = from.get().resolve(OPENS);
    if (!Files.exists(copy) || !opens(copy).equals(opens)) {
      throw new CannotImport(
          "The key of this backup, "
              + OPENS
              + ", is not in "
              + from.get()
              + ". Without it no attached file opens. Name the folder with the keys after that of"
              + " the backup. If they are lost, write "
              + NONE
              + " in its place: everything else opens.");
    }
  }

  /** Installs any missing keys from this directory. */
  void takeFrom(Path folder) throws IOException {
    if (!Files.exists(heads) && Files.exists(folder.resolve(SIGNS))) {
      copy(folder.resolve(SIGNS), heads);
    }
    if (!Files.exists(files) && Files.exists(folder.resolve(OPENS))) {
      copy(folder.resolve(OPENS), files);
    }
  }
}
