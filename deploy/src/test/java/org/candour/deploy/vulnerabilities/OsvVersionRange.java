package org.candour.deploy.vulnerabilities;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** An affected version range, as OSV events that say where a vulnerability starts and ends. */
record OsvVersionRange(List<Event> events) {
  /** The event types, in the order in which they apply to the same version. */
  enum Kind {
    FIXED,
    INTRODUCED,
    LAST_AFFECTED,
    LIMIT
  }

  record Event(Kind kind, String version) {
    /** "0" means before any version. */
    boolean isTheBeginning() {
      return kind == Kind.INTRODUCED && version.equals("0");
    }
  }

  static OsvVersionRange of(JsonNode range) {
    List<Event> events = new ArrayList<>();
    for (JsonNode event : range.path("events")) {
      for (Kind kind : Kind.values()) {
        JsonNode version = event.path(kind.name().toLowerCase(Locale.ROOT));
        if (version.isTextual()) {
          events.add(new Event(kind, version.asText()));
        }
      }
    }
    return new OsvVersionRange(events);
  }

  boolean contains(String version, Comparator<String> order) {
    if (!isBelowTheLimits(version, order)) {
      return false;
    }
    boolean held = false;
    for (Event event : inOrder(order)) {
      int beside = event.isTheBeginning() ? 1 : order.compare(version, event.version());
      held =
          switch (event.kind()) {
            case INTRODUCED -> held || beside >= 0;
            case FIXED -> held && beside < 0;
            case LAST_AFFECTED -> held && beside <= 0;
            case LIMIT -> held;
          };
    }
    return held;
  }

  Stream<String> fixes() {
    return of(Kind.FIXED);
  }

  private Stream<String> of(Kind kind) {
    return events.stream().filter(event -> event.kind() == kind).map(Event::version);
  }

  private boolean isBelowTheLimits(String version, Comparator<String> order) {
    List<String> limits = of(Kind.LIMIT).toList();
    return limits.isEmpty()
        || limits.stream()
            .anyMatch(limit -> limit.equals("*") || order.compare(version, limit) < 0);
  }

  private List<Event> inOrder(Comparator<String> order) {
    Comparator<Event> byVersion =
        (event, other) ->
            event.isTheBeginning() || other.isTheBeginning()
                ? Boolean.compare(other.isTheBeginning(), event.isTheBeginning())
                : order.compare(event.version(), other.version());
    return events.stream()
        .filter(event -> event.kind() != Kind.LIMIT)
        .sorted(byVersion.thenComparing(Event::kind))
        .toList();
  }
}
