package org.candour.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleSuite;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;

/**
 * The frameworks bundled with the product, by partnership. They are listed in {@code
 * frameworks/shipped.txt}, so adding one needs no code. An invalid one fails the build and throws
 * here.
 */
public final class BundledFrameworks {
  private static final String FOLDER = "/frameworks/";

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
    while (exists(file(partnership, "framework", version + 1))) {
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
    return bytes(file(partnership, "framework", version));
  }

  /** Parses the newest version. */
  public static Framework framework(PartnershipId partnership) {
    return framework(partnership, newestVersion(partnership));
  }

  /** Parses one version. */
  public static Framework framework(PartnershipId partnership, int version) {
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

  /**
   * Returns the text of a version's {@code examples.yaml}, falling back to earlier versions; an
   * empty string if there is none.
   */
  public static String examplesText(PartnershipId partnership, int version) {
    String beside = file(partnership, "examples", version);
    if (exists(beside)) {
      return new String(bytes(beside), StandardCharsets.UTF_8);
    }
    return version > 1 ? examplesText(partnership, version - 1) : "";
  }

  /** Returns all bundled frameworks, in listed order. */
  public static Map<PartnershipId, Framework> all() {
    Map<PartnershipId, Framework> all = new LinkedHashMap<>();
    partnerships().forEach(id -> all.put(id, framework(id)));
    return Collections.unmodifiableMap(all);
  }

  /**
   * Returns the resource name. Version 1 has no suffix: {@code framework.yaml}, {@code
   * framework-2.yaml}.
   */
  private static String file(PartnershipId partnership, String what, int version) {
    return partnership.value() + "/" + what + (version == 1 ? "" : "-" + version) + ".yaml";
  }

  private static boolean exists(String name) {
    return BundledFrameworks.class.getResource(FOLDER + name) != null;
  }

  private static String errorText(FrameworkReadResult reading) {
    return reading.defects().stream()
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
