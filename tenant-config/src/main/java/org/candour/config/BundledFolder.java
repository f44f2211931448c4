package org.candour.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * A folder of policy files on the class path. It holds the current version, and each superseded one
 * byte for byte in {@code archive/N.zip}, under the same file names.
 */
record BundledFolder(String path) {
  static final String FRAMEWORK = "framework.yaml";
  static final String EXAMPLES = "examples.yaml";

  int newestVersion() {
    int version = 1;
    while (exists(archive(version))) {
      version++;
    }
    return version;
  }

  /** Reads one file of a version: from its archive if it is superseded, else from the folder. */
  Optional<byte[]> read(int version, String file) {
    if (exists(archive(version))) {
      return unzip(bytes(archive(version)), file);
    }
    return version == newestVersion() && exists(file) ? Optional.of(bytes(file)) : Optional.empty();
  }

  Optional<String> text(int version, String file) {
    return read(version, file).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  byte[] bytes(String file) {
    try (InputStream in = BundledFolder.class.getResourceAsStream(path + "/" + file)) {
      if (in == null) {
        throw new IllegalArgumentException(path + " has no file " + file);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean exists(String file) {
    return BundledFolder.class.getResource(path + "/" + file) != null;
  }

  private static String archive(int version) {
    return "archive/" + version + ".zip";
  }

  private static Optional<byte[]> unzip(byte[] archive, String file) {
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.getName().equals(file)) {
          return Optional.of(zip.readAllBytes());
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
