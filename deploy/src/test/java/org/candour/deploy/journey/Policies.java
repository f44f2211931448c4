package org.candour.deploy.journey;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.candour.deploy.simulation.SimulatedPartnership;

/** The policies that the stories name. */
final class Policies {
  private static final Map<String, String> ALL = written();

  private Policies() {}

  private static Map<String, String> written() {
    Map<String, String> policies = new HashMap<>(SimulatedPartnership.policies());
    try (InputStream smallest =
        Policies.class.getResourceAsStream("/journey-smallest-policy.yaml")) {
      policies.put("smallest", text(smallest));
      policies.put("stockport-6", archived("stockport", 6));
      policies.put("kent-6", archived("kent", 6));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return policies;
  }

  /** Building one takes seconds, so it waits until a story needs it. */
  static String named(String id) {
    return id.equals("built")
        ? BuiltPolicy.from(named("children-and-adults"))
        : Objects.requireNonNull(ALL.get(id), id);
  }

  private static String archived(String partnership, int version) throws IOException {
    String name = "/frameworks/%s/archive/%d.zip".formatted(partnership, version);
    try (ZipInputStream zip = new ZipInputStream(Policies.class.getResourceAsStream(name))) {
      ZipEntry entry = zip.getNextEntry();
      while (!entry.getName().equals("framework.yaml")) {
        entry = zip.getNextEntry();
      }
      return text(zip);
    }
  }

  private static String text(InputStream file) throws IOException {
    return new String(file.readAllBytes(), StandardCharsets.UTF_8);
  }
}
