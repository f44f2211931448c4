package org.candour.proof;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The files of an export, by name: a zip that can be verified on its own. {@code manifest.txt}
 * lists each file's SHA-256 in {@code sha256sum} format, and {@code manifest.signature} is the
 * service's signature over it.
 */
public final class ExportArchive {
  /** The version of the export format. */
  public static final int FORMAT = 1;

  static final String ABOUT = "export.json";
  static final String JOURNAL = "journal.jsonl";
  static final String VALUES = "values.jsonl";
  static final String LEAVES = "leaves.jsonl";
  static final String HEAD = "head.txt";
  static final String KEYS = "keys.txt";
  static final String FRAMEWORKS = "frameworks/";
  static final String CALENDARS = "calendars/";
  static final String MANIFEST = "manifest.txt";
  static final String SIGNATURE = "manifest.signature";
  private static final String SIGNATURE_PREFIX = "candour-export 1\n";

  /** The maximum unpacked size, above that of any real export, as a guard against zip bombs. */
  private static final long MAX_UNPACKED_BYTES = 1L << 30;

  private final Map<String, ByteString> files;

  private ExportArchive(Map<String, ByteString> files) {
    this.files = files;
  }

  Optional<ByteString> file(String name) {
    return Optional.ofNullable(files.get(name));
  }

  /** Returns a required file, or throws if it is missing. */
  ByteString requiredFile(String name) {
    return file(name)
        .orElseThrow(() -> new IllegalArgumentException("the file " + name + " is missing"));
  }

  /** Returns all files by name. */
  Map<String, ByteString> files() {
    return Map.copyOf(files);
  }

  /** Zips these files with a signed manifest. */
  public static byte[] zip(Map<String, ByteString> content, SigningKey key) {
    Map<String, ByteString> all = new LinkedHashMap<>(new TreeMap<>(content));
    String manifest =
        all.entrySet().stream()
            .map(file -> Sha256.of(file.getValue().raw()).hex() + "  " + file.getKey() + "\n")
            .collect(Collectors.joining());
    ByteString signature = key.sign(ByteString.utf8(SIGNATURE_PREFIX + manifest));
    all.put(MANIFEST, ByteString.utf8(manifest));
    all.put(
        SIGNATURE,
        ByteString.utf8(
            key.publicKey().id()
                + " "
                + Base64.getEncoder().encodeToString(signature.raw())
                + "\n"));
    return zip(all);
  }

  /** Zips the files unchanged. Tests use it to tamper with one. */
  static byte[] zip(Map<String, ByteString> files) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, ByteString> file : files.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTime(0); // the same content gives the same bytes
        zip.putNextEntry(entry);
        zip.write(file.getValue().raw());
        zip.closeEntry();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /**
   * Reads an export from a zip.
   *
   * @throws IllegalArgumentException if it is not a zip, has duplicate names or is too large
   */
  static ExportArchive read(byte[] zip) {
    Map<String, ByteString> files = new TreeMap<>();
    long left = MAX_UNPACKED_BYTES;
    try (ZipInputStream in = new ZipInputStream(new java.io.ByteArrayInputStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        byte[] content = in.readNBytes((int) Math.min(Integer.MAX_VALUE - 16L, left));
        left -= content.length;
        if (left <= 0 || in.read() >= 0) {
          throw new IllegalArgumentException(
              "The file exceeds the maximum unpacked size of an export.");
        }
        if (files.put(entry.getName(), ByteString.of(content)) != null) {
          throw new IllegalArgumentException(
              "The file contains two entries named " + entry.getName() + ".");
        }
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("The zip file is incomplete.", e);
    }
    if (files.isEmpty()) {
      throw new IllegalArgumentException("The file is not a zip file, or is empty.");
    }
    return new ExportArchive(files);
  }

  /** Returns the bytes covered by the manifest's signature. */
  static ByteString signedBytes(ByteString manifest) {
    return ByteString.of((SIGNATURE_PREFIX + manifest.utf8()).getBytes(StandardCharsets.UTF_8));
  }

  /** Formats one line of {@link #JOURNAL}. */
  public static String line(AuditEntryRow row, Optional<List<ByteString>> path) {
    StringBuilder line =
        new StringBuilder("{\"subject\":\"")
            .append(row.subject())
            .append("\",\"place\":")
            .append(row.sequence())
            .append(",\"format\":")
            .append(row.format())
            .append(",\"previous\":\"")
            .append(row.previous().hex())
            .append("\",\"hash\":\"")
            .append(row.hash().hex())
            .append('"');
    row.content().ifPresent(c -> line.append(",\"content\":\"").append(base64(c)).append('"'));
    path.ifPresent(byteStrings -> line.append(",\"path\":").append(hashes(byteStrings)));
    return line.append("}\n").toString();
  }

  /** Formats one line of {@link #VALUES}. */
  public static String line(AuditValueRow value) {
    StringBuilder line =
        new StringBuilder("{\"subject\":\"")
            .append(value.subject())
            .append("\",\"place\":")
            .append(value.sequence())
            .append(",\"id\":\"")
            .append(value.id())
            .append('"');
    if (value.withheld()) {
      line.append(",\"withheld\":true");
    } else if (value.erased().isPresent()) {
      line.append(",\"erased\":\"").append(value.erased().get()).append('"');
    } else {
      value.salt().ifPresent(s -> line.append(",\"salt\":\"").append(base64(s)).append('"'));
      value.content().ifPresent(c -> line.append(",\"content\":\"").append(base64(c)).append('"'));
    }
    return line.append("}\n").toString();
  }

  /** Formats one line of {@link #LEAVES}. */
  public static String line(MerkleLeaf leaf, int index, List<ByteString> path) {
    return "{\"leaf\":\""
        + leaf.line()
        + "\",\"index\":"
        + index
        + ",\"path\":"
        + hashes(path)
        + "}\n";
  }

  private static String hashes(List<ByteString> hashes) {
    return hashes.stream().map(h -> '"' + h.hex() + '"').collect(Collectors.joining(",", "[", "]"));
  }

  private static String base64(ByteString bytes) {
    return Base64.getEncoder().encodeToString(bytes.raw());
  }
}
