package org.candour.config;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleSuite;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;

/**
 * The frameworks bundled with the product, by partnership. They are listed in {@code
 * frameworks/shipped.txt}, so adding one needs no code. An invalid one fails the build and throws
 * here.
 *
 * <p>A partnership's folder holds the current version as {@code framework.yaml} and {@code
 * examples.yaml}. Each superseded version is kept byte for byte in {@code archive/N.zip}, under the
 * same two names, to recognise a partnership that still uses it and to supply its examples.
 */
public final class BundledFrameworks {
  private static final String FOLDER = "/frameworks/";
  private static final String FRAMEWORK = "framework.yaml";
  private static final String EXAMPLES = "examples.yaml";

  private static final Map<Map.Entry<PartnershipId, Integer>, Framework> PARSED =
      new ConcurrentHashMap<>();

  private BundledFrameworks() {}

  /** Returns the partnerships that have a bundled framework. */
  public static List<PartnershipId> partnerships() {
    return new String(bytes("shipped.txt"), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> !line.isBlank())
        .map(PartnershipId::new)
        .toList();
  }

  /**
   * Returns a demo partnership whose framework showcases the language. It is not in the list of
   * partnerships, so it cannot be opened.
   */
  public static PartnershipId example() {
    return new PartnershipId(new String(bytes("example.txt"), StandardCharsets.UTF_8).strip());
  }

  /** Returns the newest version number of a bundled framework. */
  public static int newestVersion(PartnershipId partnership) {
    int version = 1;
    while (exists(archive(partnership, version))) {
      version++;
    }
    return version;
  }

  /** Returns the published text of the newest version. */
  public static byte[] text(PartnershipId partnership) {
    return text(partnership, newestVersion(partnership));
  }

  /** Returns the text of one version. Published versions never change. */
  public static byte[] text(PartnershipId partnership, int version) {
    return read(partnership, version, FRAMEWORK)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "No bundled framework " + partnership.value() + " has a version " + version));
  }

  /** Returns the newest version. */
  public static Framework framework(PartnershipId partnership) {
    return framework(partnership, newestVersion(partnership));
  }

  /** Returns one version, which is parsed only once. */
  public static Framework framework(PartnershipId partnership, int version) {
    return PARSED.computeIfAbsent(
        Map.entry(partnership, version), key -> parse(partnership, version));
  }

  private static Framework parse(PartnershipId partnership, int version) {
    FrameworkReadResult reading = new FrameworkReader().read(text(partnership, version));
    return reading
        .framework()
        .orElseThrow(() -> new IllegalStateException(partnership + ": " + errorText(reading)));
  }

  /** Returns the examples of the newest version. */
  public static ExampleSuite examples(PartnershipId partnership) {
    return examples(partnership, newestVersion(partnership));
  }

  /** Returns a version's inline examples together with those in its {@code examples.yaml}. */
  public static ExampleSuite examples(PartnershipId partnership, int version) {
    FrameworkReadResult reading = new FrameworkReader().read(text(partnership, version));
    Framework framework = reading.framework().orElseThrow();
    String beside = examplesText(partnership, version);
    if (beside.isEmpty()) {
      return reading.examples();
    }
    FrameworkReadResult others =
        new FrameworkReader().examples(framework, beside.getBytes(StandardCharsets.UTF_8));
    if (others.framework().isEmpty()) {
      throw new IllegalStateException(partnership + "'s examples: " + errorText(others));
    }
    return reading.examples().and(others.examples());
  }

  /** Returns the text of a version's {@code examples.yaml}, or an empty string if there is none. */
  public static String examplesText(PartnershipId partnership, int version) {
    return read(partnership, version, EXAMPLES)
        .map(text -> new String(text, StandardCharsets.UTF_8))
        .orElse("");
  }

  /** Returns all bundled frameworks, in listed order. */
  public static Map<PartnershipId, Framework> all() {
    Map<PartnershipId, Framework> all = new LinkedHashMap<>();
    partnerships().forEach(id -> all.put(id, framework(id)));
    return Collections.unmodifiableMap(all);
  }

  /** Reads one file of a version: from its archive if it is superseded, else from the folder. */
  private static Optional<byte[]> read(PartnershipId partnership, int version, String file) {
    String archive = archive(partnership, version);
    if (exists(archive)) {
      return unzip(bytes(archive), file);
    }
    String current = partnership.value() + "/" + file;
    return version == newestVersion(partnership) && exists(current)
        ? Optional.of(bytes(current))
        : Optional.empty();
  }

  private static String archive(PartnershipId partnership, int version) {
    return partnership.value() + "/archive/" + version + ".zip";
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

  private static boolean exists(String name) {
    return BundledFrameworks.class.getResource(FOLDER + name) != null;
  }

  private static String errorText(FrameworkReadResult reading) {
    return reading.frameworkErrors().stream()
        .map(FrameworkError::describe)
        .collect(Collectors.joining("\n"));
  }

  private static byte[] bytes(String name) {
    try (InputStream in = BundledFrameworks.class.getResourceAsStream(FOLDER + name)) {
      if (in == null) {
        throw new IllegalArgumentException("No shipped framework has a file " + name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
