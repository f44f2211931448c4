package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads a partnership's export archive without extracting anything to disk. */
final class PartnershipArchiveReader implements AutoCloseable {
  private static final Set<String> REQUIRED_FILES =
      Set.of(
          PartnershipArchiveFormat.ABOUT,
          PartnershipArchiveFormat.READ_ME,
          PartnershipArchiveFormat.MANIFEST);
  private static final int HASH_LENGTH = 64;

  private final ZipFile zip;

  private PartnershipArchiveReader(ZipFile zip) {
    this.zip = zip;
  }

  static PartnershipArchiveReader open(Path file) throws ImportException {
    try {
      return new PartnershipArchiveReader(new ZipFile(file.toFile(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new ImportException(
          file
              + " cannot be read as a zip file. Check that it exists, is readable and"
              + " was copied completely.",
          e);
    }
  }

  /** Verifies that the archive has only the expected files and that they match the manifest. */
  void check() throws ImportException, IOException {
    Set<String> found = new TreeSet<>();
    for (ZipEntry entry : zip.stream().collect(Collectors.toList())) {
      String name = entry.getName();
      if (!REQUIRED_FILES.contains(name)
          && !PartnershipArchiveFormat.ROWS.matcher(name).matches()) {
        throw new ImportException(
            "The archive contains an unexpected file: “" + name + "”. Use the original export.");
      }
      if (!found.add(name)) {
        throw new ImportException("The archive contains the file “" + name + "” twice.");
      }
    }
    if (!found.containsAll(REQUIRED_FILES)) {
      throw new ImportException("The archive is not a partnership export.");
    }
    Map<String, String> manifest = manifest();
    found.remove(PartnershipArchiveFormat.MANIFEST);
    if (!found.equals(manifest.keySet())) {
      throw new ImportException(
          "The archive was changed: its files do not match its manifest. Use the"
              + " original export.");
    }
    for (Map.Entry<String, String> listed : manifest.entrySet()) {
      if (!hash(listed.getKey()).equals(listed.getValue())) {
        throw new ImportException(
            "The archive was changed: “"
                + listed.getKey()
                + "” does not match the manifest. Use the original export.");
      }
    }
  }

  /** Returns the manifest: the hash of every other file, by name. */
  Map<String, String> manifest() throws IOException, ImportException {
    Map<String, String> manifest = new TreeMap<>();
    try (BufferedReader lines = lines(PartnershipArchiveFormat.MANIFEST)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.length() <= HASH_LENGTH + 2) {
          throw new ImportException("The archive's manifest cannot be read.");
        }
        manifest.put(line.substring(HASH_LENGTH + 2), line.substring(0, HASH_LENGTH));
      }
    }
    return manifest;
  }

  private String hash(String name) throws IOException {
    MessageDigest sha256 = PartnershipExport.sha256();
    try (InputStream in = new DigestInputStream(zip.getInputStream(zip.getEntry(name)), sha256)) {
      byte[] buffer = new byte[1 << 16];
      while (in.read(buffer) >= 0) {
        // reading updates the digest
      }
    }
    return HexFormat.of().formatHex(sha256.digest());
  }

  /** Returns the archive's metadata. */
  JsonNode metadata() throws IOException, ImportException {
    try (BufferedReader lines = lines(PartnershipArchiveFormat.ABOUT)) {
      return RowJsonCodec.read(lines.lines().collect(Collectors.joining("\n")));
    }
  }

  /** Returns the tables that the archive has rows for. */
  List<String> tables() {
    return zip.stream()
        .map(entry -> PartnershipArchiveFormat.ROWS.matcher(entry.getName()))
        .filter(java.util.regex.Matcher::matches)
        .map(found -> found.group(1))
        .toList();
  }

  BufferedReader lines(String name) throws IOException {
    return new BufferedReader(
        new InputStreamReader(zip.getInputStream(zip.getEntry(name)), StandardCharsets.UTF_8));
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
