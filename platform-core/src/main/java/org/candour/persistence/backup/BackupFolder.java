package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.candour.domain.rule.Plural;
import org.candour.proof.VerificationKey;

/**
 * A directory holding a full database backup. The manifest is written last, so a backup without one
 * is incomplete.
 */
record BackupFolder(Path path, Map<String, String> written) {
  /** The version of the backup format. */
  static final int FORMAT = 1;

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
      heads/                the signed heads of each partnership, as they stood outside the database
      manifest.txt          every other file with its hash: check them with sha256sum -c manifest.txt

      The keys of the service are not in it. Keep them apart: with both, anybody can read the attached
      files and sign as the service.

      To restore it:  java -jar candour.jar restore FOLDER FOLDER-OF-THE-KEYS
      """;

  private static final Pattern MANIFEST_LINE =
      Pattern.compile("([0-9a-f]{64})  ([A-Za-z0-9_./-]{1,200})");
  private static final int BUFFER_SIZE = 1 << 16;

  /** Creates a new directory readable only by its owner. */
  static BackupFolder create(Path path) throws IOException, ImportException {
    Path folder = path.toAbsolutePath().normalize();
    if (Files.exists(folder)) {
      throw new ImportException(
          "Something already exists at " + folder + ". Specify a new directory.");
    }
    return new BackupFolder(createPrivateDirectory(folder), new TreeMap<>());
  }

  static Path createPrivateDirectory(Path folder) throws IOException {
    Path parent = folder.getParent();
    if (parent != null) {
      Files.createDirectories(parent);
    }
    return Files.createDirectory(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  static String rows(String table) {
    return "rows/" + table + ".jsonl.gz";
  }

  /** Opens a new file in the backup. Its hash is recorded when it is closed. */
  OutputStream file(String name) throws IOException {
    Path file = path.resolve(name);
    Files.createDirectories(file.resolveSibling("."));
    MessageDigest sha256 = PartnershipExport.sha256();
    OutputStream to = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
    return new DigestOutputStream(to, sha256) {
      @Override
      public void close() throws IOException {
        super.close();
        written.put(name, HexFormat.of().formatHex(sha256.digest()));
      }
    };
  }

  /** Opens a new gzip file at the fastest compression level. */
  OutputStream gzipFile(String name) throws IOException {
    return new GZIPOutputStream(file(name), BUFFER_SIZE) {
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

  /** Writes the manifest, which marks the backup as complete. */
  void finish() throws IOException {
    StringBuilder manifest = new StringBuilder();
    written.forEach((name, hash) -> manifest.append(hash + "  " + name + "\n"));
    Files.writeString(path.resolve(MANIFEST), manifest, StandardOpenOption.CREATE_NEW);
  }

  /** Opens an existing backup and verifies that it has exactly the files in its manifest. */
  static BackupFolder open(Path path) throws IOException, ImportException {
    Path folder = path.toAbsolutePath().normalize();
    if (!Files.exists(folder.resolve(MANIFEST))) {
      throw new ImportException(
          Files.exists(folder.resolve("rows"))
              ? "This backup is incomplete: it was interrupted. Use another backup."
              : "There is no backup in " + folder + ".");
    }
    Map<String, String> manifest = new TreeMap<>();
    for (String line : Files.readAllLines(folder.resolve(MANIFEST))) {
      Matcher matcher = MANIFEST_LINE.matcher(line);
      if (!matcher.matches() || !folder.resolve(matcher.group(2)).normalize().startsWith(folder)) {
        throw new ImportException("The backup's manifest.txt was changed. Use another backup.");
      }
      manifest.put(matcher.group(2), matcher.group(1));
    }
    BackupFolder backup = new BackupFolder(folder, manifest);
    backup.check();
    return backup;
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
      throw new ImportException(
          "This backup was changed or damaged: "
              + String.join(", ", other)
              + Plural.choose(other.size(), " does", " do")
              + " not match manifest.txt. Use another backup.");
    }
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
    MessageDigest sha256 = PartnershipExport.sha256();
    try (InputStream in = new DigestInputStream(Files.newInputStream(path.resolve(name)), sha256)) {
      byte[] buffer = new byte[BUFFER_SIZE];
      while (in.read(buffer) >= 0) {
        // reading updates the digest
      }
    }
    return HexFormat.of().formatHex(sha256.digest());
  }

  /** Returns the backup's metadata. */
  JsonNode metadata() throws IOException, ImportException {
    return RowJsonCodec.read(Files.readString(path.resolve(ABOUT)));
  }

  /** Verifies the backup's signature against these keys. */
  ArchiveSignature.State verifySignature(List<VerificationKey> keys)
      throws IOException, ImportException {
    Map<String, String> others = new TreeMap<>(written);
    others.remove(ABOUT);
    return ArchiveSignature.of(metadata(), others, keys);
  }

  /** Reads a table's rows, one per line. Empty if the backup has no such table. */
  BufferedReader lines(String table) throws IOException {
    InputStream packed =
        Files.exists(path.resolve(rows(table)))
            ? new GZIPInputStream(Files.newInputStream(path.resolve(rows(table))), BUFFER_SIZE)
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
