package org.candour.deploy.vulnerabilities;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A package named by an advisory, with its affected versions as a list, as ranges or both. */
record AffectedPackage(
    Ecosystem ecosystem, String name, Set<String> versions, List<OsvVersionRange> ranges) {
  /** Parses the package, or returns empty if it is from neither Maven nor npm. */
  static Optional<AffectedPackage> of(JsonNode affected) {
    JsonNode named = affected.path("package");
    return Ecosystem.named(named.path("ecosystem").asText())
        .map(ecosystem -> of(ecosystem, named.path("name").asText(), affected));
  }

  private static AffectedPackage of(Ecosystem ecosystem, String name, JsonNode affected) {
    Set<String> versions = new HashSet<>();
    affected.path("versions").forEach(version -> versions.add(version.asText()));
    List<OsvVersionRange> ranges = new ArrayList<>();
    for (JsonNode range : affected.path("ranges")) {
      // The third range type, GIT, uses commits, and no component is identified by a commit.
      if (!range.path("type").asText().equals("GIT")) {
        ranges.add(OsvVersionRange.of(range));
      }
    }
    return new AffectedPackage(ecosystem, name, versions, ranges);
  }

  boolean names(SbomComponent part) {
    return ecosystem == part.ecosystem() && name.equals(part.name());
  }

  boolean affects(String version) {
    return versions.contains(version)
        || ranges.stream().anyMatch(range -> range.contains(version, ecosystem.order()));
  }

  Stream<String> fixes() {
    return ranges.stream().flatMap(OsvVersionRange::fixes);
  }
}
