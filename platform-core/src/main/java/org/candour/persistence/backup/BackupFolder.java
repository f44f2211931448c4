package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.candour.domain.journal.HashChain;
import org.candour.domain.rule.Plural;
import org.candour.proof.VerificationKey;

/**
 * A directory holding a full database backup. The manifest is written last, so a backup without one
 * is incomplete.
 *
 * <p>With a backup key, each data file is encrypted as it is written. The manifest, the metadata
 * and the tree heads hold no personal values and stay plain, so damage can be found without the
 * key.
 *
 * @param written the hash of each file as it is stored, by name
 * @param keys present if the data files are encrypted
 */
record BackupFolder(Path path, Map<String, String> written, Optional<BackupKeys> keys) {
  private static final int PLAIN_FORMAT = 1;

  /** A version of its own, so that an earlier release refuses what it cannot read. */
  private static final int ENCRYPTED_FORMAT = 2;

  /** The metadata field for the public half of the backup key. */
  static final String ENCRYPTED_FOR = "encryptedFor";

  static final String ABOUT = "backup.json";
  static final String READ_ME = "READ-ME.txt";
  static final String MANIFEST = "manifest.txt";
  static final String HEADS = "heads";

  static final String READ_ME_TEXT =
      """
      This folder is a backup of a Candour service: all partnerships, personal values included. Keep
      it as you keep the cases themselves.

      backup.json           when it was made, and by which schema of the database
      rows/NAME.jsonl.gz    a row a line, by table. Moments are in UTC. What is kept as bytes is "text"
                            where it is text, and "hex" where it is not
      files/PARTNERSHIP/    the files from the S3 bucket, each a zip of its objects, as the bucket has them
      heads/                the signed heads of each partnership, as they stood outside the database
      manifest.txt          every other file with its hash: check them with sha256sum -c manifest.txt

      A file whose name ends in .age is encrypted. To read it:  age --decrypt -i BACKUP-KEY FILE

      The keys of the service are not in it. Keep them apart: with both, anybody can read the attached
      files and sign as the service.

      To restore it:  java -jar candour.jar restore FOLDER FOLDER-OF-THE-KEYS
      """;

  private static final Pattern MANIFEST_LINE =
      Pattern.compile("([0-9a-f]{64})  ([A-Za-z0-9_./-]{1,200})");
  private static final int BUFFER_SIZE = 1 << 16;

  /** Creates a new directory readable only by its owner. */
  static BackupFolder create(Path path, Optional<BackupKeys> keys)
      throws IOException, ImportException {
    Path folder = path.toAbsolutePath().normalize();
    if (Files.exists(folder)) {
      throw new ImportException(
          "Something already exists at " + folder + ". Specify a new directory.");
    }
    return new BackupFolder(PrivateFiles.createDirectory(folder), new TreeMap<>(), keys);
  }

  int format() {
    return keys.isPresent() ? ENCRYPTED_FORMAT : PLAIN_FORMAT;
  }

  private static String rows(String table) {
    return "rows/" + table + ".jsonl.gz";
  }

  private String stored(String dataName) {
    return keys.isPresent() ? dataName + ".age" : dataName;
  }

  /** Opens a new file in the backup. Its hash is recorded when it is closed. */
  OutputStream file(String name) throws IOException {
    Path file = path.resolve(name);
    Files.createDirectories(file.resolveSibling("."));
    MessageDigest sha256 = HashChain.sha256();
    OutputStream to = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
    return new DigestOutputStream(to, sha256) {
      @Override
      public void close() throws IOException {
        super.close();
        written.put(name, HexFormat.of().formatHex(sha256.digest()));
      }
    };
  }

  /** Opens a new file for personal data, which is encrypted if the backup has a key. */
  OutputStream createData(String name) throws IOException {
    OutputStream out = new BufferedOutputStream(file(stored(name)), BUFFER_SIZE);
    return keys.isPresent() ? keys.get().encrypt(out) : out;
  }

  boolean hasData(String name) {
    return written.containsKey(stored(name));
  }

  InputStream openData(String name) throws IOException, ImportException {
    Path file = path.resolve(stored(name));
    return keys.isPresent() ? keys.get().decrypt(file) : Files.newInputStream(file);
  }

  void deleteData(String name) throws IOException {
    written.remove(stored(name));
    Files.delete(path.resolve(stored(name)));
  }

  /** Opens a new file for a table's rows, at the fastest compression level. */
  OutputStream createRows(String table) throws IOException {
    return new GZIPOutputStream(createData(rows(table)), BUFFER_SIZE) {
      {
        def.setLevel(1);
      }
    };
  }

  void text(String name, String text) throws IOException {
    try (OutputStream out = file(name)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  /**
   * Writes the manifest, which marks the backup as complete. Everything is on disk by then, because
   * earlier backups may be deleted next.
   */
  void finish() throws IOException {
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.toList()) {
        PrivateFiles.sync(file);
      }
    }
    StringBuilder manifest = new StringBuilder();
    written.forEach((name, hash) -> manifest.append(hash + "  " + name + "\n"));
    Path file = Files.writeString(path.resolve(MANIFEST), manifest, StandardOpenOption.CREATE_NEW);
    PrivateFiles.sync(file);
    PrivateFiles.sync(path);
  }

  /**
   * Opens an existing backup, verifies that it has exactly the files in its manifest, and finds its
   * key if it is encrypted.
   */
  static BackupFolder open(Path path, ServiceStorage storage) throws IOException, ImportException {
    Path folder = path.toAbsolutePath().normalize();
    if (!Files.exists(folder.resolve(MANIFEST))) {
      throw Files.exists(folder.resolve("rows"))
          ? new DamagedBackupException("This backup is incomplete: it was interrupted.")
          : new ImportException("There is no backup in " + folder + ".");
    }
    Map<String, String> manifest = new TreeMap<>();
    for (String line : Files.readAllLines(folder.resolve(MANIFEST), StandardCharsets.ISO_8859_1)) {
      Matcher matcher = MANIFEST_LINE.matcher(line);
      if (!matcher.matches() || !folder.resolve(matcher.group(2)).normalize().startsWith(folder)) {
        throw new DamagedBackupException("The backup's manifest.txt was changed or cut short.");
      }
      manifest.put(matcher.group(2), matcher.group(1));
    }
    BackupFolder plain = new BackupFolder(folder, manifest, Optional.empty());
    plain.check();
    JsonNode about = plain.metadata();
    if (about.path("format").asInt() == PLAIN_FORMAT) {
      return plain;
    }
    if (about.path("format").asInt() != ENCRYPTED_FORMAT) {
      throw newerRelease();
    }
    BackupKeys keys = storage.decryptionKeys("This backup");
    keys.require(about.path(ENCRYPTED_FOR).asText());
    return new BackupFolder(folder, manifest, Optional.of(keys));
  }

  static ImportException newerRelease() {
    return new ImportException(
        "This backup was made by a newer release than this one. Restore it with that release.");
  }

  /** Re-reads every file and compares its hash with the manifest. */
  void check() throws IOException, ImportException {
    Set<String> present = new TreeSet<>(names());
    present.remove(MANIFEST);
    Set<String> other = new TreeSet<>(present);
    other.removeAll(written.keySet());
    Set<String> missing = new TreeSet<>(written.keySet());
    missing.removeAll(present);
    for (String name : present) {
      if (written.containsKey(name) && !hash(name).equals(written.get(name))) {
        other.add(name);
      }
    }
    other.addAll(missing);
    if (!other.isEmpty()) {
      throw new DamagedBackupException(
          "This backup was changed, damaged or cut short: "
              + String.join(", ", other)
              + Plural.choose(other.size(), " does", " do")
              + " not match manifest.txt.");
    }
  }

  /** Decrypts and reads all the data, compares it with the metadata, and returns the row count. */
  long readAll() throws IOException, ImportException {
    long all = 0;
    for (Map.Entry<String, JsonNode> table : metadata().path("rows").properties()) {
      long rows = 0;
      try (BufferedReader lines = lines(table.getKey())) {
        while (lines.readLine() != null) {
          rows++;
        }
      } catch (IOException e) {
        throw unreadable(stored(rows(table.getKey())), e);
      }
      if (rows != table.getValue().asLong()) {
        throw new DamagedBackupException(
            "This backup was changed: rows of “" + table.getKey() + "” are missing.");
      }
      all += rows;
    }
    for (String name : written.keySet()) {
      if (keys.isPresent() && name.startsWith("files/")) {
        try (InputStream in = keys.get().decrypt(path.resolve(name))) {
          in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
          throw unreadable(name, e);
        }
      }
    }
    return all;
  }

  private static DamagedBackupException unreadable(String name, IOException cause) {
    return new DamagedBackupException(
        "This backup was damaged or cut short: %s cannot be read (%s)."
            .formatted(name, cause.getMessage()));
  }

  /** Returns whether the database had signed tree heads, but the backup has no external copy. */
  boolean lacksHeads(JsonNode about) {
    return about.path("rows").path("signed_head").asLong() > 0
        && written.keySet().stream().noneMatch(name -> name.endsWith(".heads"));
  }

  String describeEncryption() {
    return keys.isPresent()
        ? "It is encrypted, and cannot be restored without the backup key."
        : "It is NOT encrypted: anyone who can read it can read the cases. Set "
            + BackupKeys.SETTING
            + ".";
  }

  private Set<String> names() throws IOException {
    try (Stream<Path> files = Files.walk(path)) {
      Set<String> names = new TreeSet<>();
      files
          .filter(file -> !Files.isDirectory(file))
          .forEach(file -> names.add(path.relativize(file).toString()));
      return names;
    }
  }

  private String hash(String name) throws IOException {
    MessageDigest sha256 = HashChain.sha256();
    try (InputStream in = new DigestInputStream(Files.newInputStream(path.resolve(name)), sha256)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return HexFormat.of().formatHex(sha256.digest());
  }

  /** Returns the backup's metadata. */
  JsonNode metadata() throws IOException, ImportException {
    return RowJsonCodec.read(Files.readString(path.resolve(ABOUT)));
  }

  /**
   * Verifies the backup's signature. Returns false if it has none, or none by a trusted key.
   *
   * @throws DamagedBackupException if the signature is invalid
   */
  boolean verifySignature(List<VerificationKey> trusted) throws IOException, ImportException {
    Map<String, String> others = new TreeMap<>(written);
    others.remove(ABOUT);
    ArchiveSignature.State state = ArchiveSignature.of(metadata(), others, trusted);
    if (state == ArchiveSignature.State.BROKEN) {
      throw new DamagedBackupException("This backup was changed: its signature is invalid.");
    }
    return state == ArchiveSignature.State.HOLDS;
  }

  /** Reads a table's rows, one per line. Empty if the backup has no such table. */
  BufferedReader lines(String table) throws IOException, ImportException {
    InputStream packed =
        hasData(rows(table))
            ? new GZIPInputStream(openData(rows(table)), BUFFER_SIZE)
            : InputStream.nullInputStream();
    return new BufferedReader(new InputStreamReader(packed, StandardCharsets.UTF_8), BUFFER_SIZE);
  }

  /** Deletes an incomplete backup. */
  void remove() {
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
