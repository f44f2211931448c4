package org.candour.deploy.vulnerabilities;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A vulnerability advisory in the <a href="https://ossf.github.io/osv-schema/">OSV format</a>. */
record OsvAdvisory(
    String id,
    List<String> aliases,
    String summary,
    Severity severity,
    Instant published,
    Instant modified,
    boolean withdrawn,
    List<AffectedPackage> affected) {
  private static final int LONG = 160;

  /**
   * Parses an advisory. Invalid input causes an {@link IllegalArgumentException} or a date parsing
   * exception.
   */
  static OsvAdvisory of(JsonNode json) {
    String id = sanitise(json.path("id").asText());
    if (id.isEmpty()) {
      throw new IllegalArgumentException("no id");
    }
    List<String> aliases = new ArrayList<>();
    json.path("aliases").forEach(alias -> aliases.add(sanitise(alias.asText())));
    List<AffectedPackage> affected = new ArrayList<>();
    json.path("affected")
        .forEach(affectedNode -> AffectedPackage.of(affectedNode).ifPresent(affected::add));
    Instant modified = Instant.parse(json.path("modified").asText());
    JsonNode published = json.path("published");
    return new OsvAdvisory(
        id,
        aliases,
        summary(json),
        Severity.named(json.path("database_specific").path("severity").asText()),
        published.isTextual() ? Instant.parse(published.asText()) : modified,
        modified,
        json.path("withdrawn").isTextual(),
        affected);
  }

  boolean affects(SbomComponent part) {
    return !withdrawn && affects(part, part.version());
  }

  /** Returns the first later version that is not affected. */
  Optional<String> fixedIn(SbomComponent part) {
    return affected.stream()
        .filter(affectedPackage -> affectedPackage.names(part))
        .flatMap(AffectedPackage::fixes)
        .filter(fix -> part.ecosystem().order().compare(fix, part.version()) > 0)
        .filter(fix -> !affects(part, fix))
        .min(part.ecosystem().order());
  }

  private boolean affects(SbomComponent part, String version) {
    return affected.stream()
        .anyMatch(
            affectedPackage -> affectedPackage.names(part) && affectedPackage.affects(version));
  }

  private static String summary(JsonNode json) {
    String text = sanitise(json.path("summary").asText());
    text = text.isEmpty() ? sanitise(json.path("details").asText()) : text;
    return text.length() <= LONG ? text : text.substring(0, LONG - 1) + "…";
  }

  /** Reduces the text to one line without terminal control characters, because it is untrusted. */
  private static String sanitise(String text) {
    return text.replaceAll("[\\p{Cntrl}\\p{Cf}\\s]+", " ").strip();
  }
}
