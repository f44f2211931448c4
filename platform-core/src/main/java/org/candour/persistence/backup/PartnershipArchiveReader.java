package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.candour.domain.journal.HashChain;

/**
 * Reads a partnership's export archive without extracting or decrypting anything to disk.
 *
 * <p>An encrypted archive can only be read from its start, so files are best read in their order.
 */
final class PartnershipArchiveReader implements AutoCloseable {
  private static final Set<String> REQUIRED_FILES =
      Set.of(
          PartnershipArchiveFormat.ABOUT,
          PartnershipArchiveFormat.READ_ME,
          PartnershipArchiveFormat.MANIFEST);
  private static final int HASH_LENGTH = 64;
  private static final int BUFFER_SIZE = 1 << 16;
  private static final int MAX_TEXT_BYTES = 1 << 20;

  private final Path file;
  private final Optional<BackupKeys> keys;

  /** The hash of each file as it was read, in the archive's order. */
  private final Map<String, String> hashes = new LinkedHashMap<>();

  /** The content of the required files. */
  private final Map<String, String> texts = new TreeMap<>();

  private ZipInputStream zip = new ZipInputStream(InputStream.nullInputStream());

  /** The index of the file that {@link #zip} reaches next. */
  private int position = Integer.MAX_VALUE;

  private PartnershipArchiveReader(Path file, Optional<BackupKeys> keys) {
    this.file = file;
    this.keys = keys;
  }

  /** Opens an archive, and verifies that it has only the expected files, as in its manifest. */
  static PartnershipArchiveReader open(Path file, ServiceStorage storage) throws ImportException {
    try {
      Optional<BackupKeys> keys =
          BackupKeys.isEncrypted(file)
              ? Optional.of(storage.decryptionKeys("This export"))
              : Optional.empty();
      PartnershipArchiveReader reader = new PartnershipArchiveReader(file, keys);
      reader.scan();
      reader.check();
      return reader;
    } catch (IOException | IllegalArgumentException e) {
      throw new ImportException(
          file
              + " cannot be read as a zip file. Check that it exists, is readable and"
              + " was copied completely.",
          e);
    }
  }

  private InputStream content() throws IOException, ImportException {
    return new BufferedInputStream(
        keys.isPresent() ? keys.get().decrypt(file) : Files.newInputStream(file), BUFFER_SIZE);
  }

  private void scan() throws IOException, ImportException {
    try (InputStream content = content();
        ZipInputStream in = new ZipInputStream(content)) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        String name = entry.getName();
        MessageDigest sha256 = HashChain.sha256();
        if (REQUIRED_FILES.contains(name)) {
          byte[] text = in.readNBytes(MAX_TEXT_BYTES);
          texts.put(name, new String(text, StandardCharsets.UTF_8));
          sha256.update(text);
        } else if (!PartnershipArchiveFormat.ROWS.matcher(name).matches()) {
          throw new ImportException(
              "The archive contains an unexpected file: “" + name + "”. Use the original export.");
        }
        in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), sha256));
        if (hashes.put(name, HexFormat.of().formatHex(sha256.digest())) != null) {
          throw new ImportException("The archive contains the file “" + name + "” twice.");
        }
      }
      content.transferTo(OutputStream.nullOutputStream()); // authenticates the end
    }
    if (hashes.isEmpty()) {
      throw new ZipException("no entries");
    }
  }

  private void check() throws ImportException {
    if (!hashes.keySet().containsAll(REQUIRED_FILES)) {
      throw new ImportException("The archive is not a partnership export, or was cut short.");
    }
    Map<String, String> manifest = manifest();
    Set<String> found = new TreeSet<>(hashes.keySet());
    found.remove(PartnershipArchiveFormat.MANIFEST);
    if (!found.equals(manifest.keySet())) {
      throw new ImportException(
          "The archive was changed: its files do not match its manifest. Use the"
              + " original export.");
    }
    for (Map.Entry<String, String> listed : manifest.entrySet()) {
      if (!listed.getValue().equals(hashes.get(listed.getKey()))) {
        throw new ImportException(
            "The archive was changed: “"
                + listed.getKey()
                + "” does not match the manifest. Use the original export.");
      }
    }
  }

  /** Returns the manifest: the hash of every other file, by name. */
  Map<String, String> manifest() throws ImportException {
    Map<String, String> manifest = new TreeMap<>();
    for (String line : texts.getOrDefault(PartnershipArchiveFormat.MANIFEST, "").lines().toList()) {
      if (line.length() <= HASH_LENGTH + 2) {
        throw new ImportException("The archive's manifest cannot be read.");
      }
      manifest.put(line.substring(HASH_LENGTH + 2), line.substring(0, HASH_LENGTH));
    }
    return manifest;
  }

  /** Returns the archive's metadata. */
  JsonNode metadata() throws ImportException {
    return RowJsonCodec.read(texts.getOrDefault(PartnershipArchiveFormat.ABOUT, ""));
  }

  /** Returns the tables that the archive has a file for. */
  List<String> tables() {
    return hashes.keySet().stream()
        .map(PartnershipArchiveFormat.ROWS::matcher)
        .filter(Matcher::matches)
        .map(found -> found.group(1))
        .toList();
  }

  /** Returns the columns that have a value in any row, by table. */
  Map<String, Set<String>> columns() throws IOException, ImportException {
    Map<String, Set<String>> columns = new TreeMap<>();
    for (String table : tables()) {
      Set<String> names = new TreeSet<>();
      try (BufferedReader lines = lines(PartnershipArchiveFormat.rows(table))) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          RowJsonCodec.read(line).fieldNames().forEachRemaining(names::add);
        }
      }
      columns.put(table, names);
    }
    return columns;
  }

  /** Reads one file. The reader is valid until the next call. */
  BufferedReader lines(String name) throws IOException, ImportException {
    int wanted = new ArrayList<>(hashes.keySet()).indexOf(name);
    if (wanted < position) {
      zip.close();
      zip = new ZipInputStream(content());
      position = 0;
    }
    for (; position <= wanted; position++) {
      zip.getNextEntry();
    }
    InputStream entry =
        new FilterInputStream(zip) {
          @Override
          public void close() {
            // the archive stays open for the next file
          }
        };
    return new BufferedReader(new InputStreamReader(entry, StandardCharsets.UTF_8));
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
