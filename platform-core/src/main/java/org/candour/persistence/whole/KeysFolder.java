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
 * The two keys of a service: the one that signs the heads of the record, and the one that opens
 * attached files. They are kept apart from a backup, which only says which they are.
 *
 * @param heads where the service has the first
 * @param files where it has the second
 */
record KeysFolder(Path heads, Path files) {
  /** In place of a folder: keys are neither copied nor asked for. */
  static final String NONE = "no-keys";

  private static final String SIGNS = "heads.pem";
  private static final String OPENS = "files.key";
  private static final PartnershipId NOBODY = new PartnershipId("backup");

  /** Which they are, without giving them away. */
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

  /** The key that signs, if it is here. */
  Optional<SigningKey> signing() throws IOException {
    return Files.exists(heads)
        ? Optional.of(SigningKey.ofPem(Files.readString(heads)))
        : Optional.empty();
  }

  /** What a seal may be checked by: the key that is here, and the copy in this folder. */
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

  /** A folder for copies must not be there yet. */
  static void refuseTaken(String folder) throws CannotImport {
    if (!folder.equals(NONE) && Files.exists(Path.of(folder))) {
      throw new CannotImport(
          "There is something at "
              + folder
              + " already. Name another folder for the keys, after that of the backup.");
    }
  }

  /** Copies them into a folder that only its owner may read. False where there is none. */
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
   * Whether the keys that a backup was made with can be put where the service looks for them, or
   * are there.
   *
   * @param from the folder with the copies; empty: they are lost
   * @param which those of the backup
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

  /** Puts those there that are not there yet. */
  void takeFrom(Path folder) throws IOException {
    if (!Files.exists(heads) && Files.exists(folder.resolve(SIGNS))) {
      copy(folder.resolve(SIGNS), heads);
    }
    if (!Files.exists(files) && Files.exists(folder.resolve(OPENS))) {
      copy(folder.resolve(OPENS), files);
    }
  }
}
