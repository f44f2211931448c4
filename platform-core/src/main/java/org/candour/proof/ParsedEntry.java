package org.candour.proof;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parsed content of an entry, as far as verification needs it. Formats 1 and later are JSON
 * with {@code stamp}, {@code what} and {@code verdict}.
 */
record ParsedEntry(MinimalJsonParser.Node root) {
  private static final ZoneId LONDON = ZoneId.of("Europe/London");

  /** The kind of the entry that erases personal values. */
  static final String ERASED = "values-erased";

  /** The kind of the entry that opens a case. */
  static final String OPENED = "case-opened";

  static ParsedEntry of(ByteString content) {
    return new ParsedEntry(MinimalJsonParser.parse(content.utf8()));
  }

  /** Parses an entry but skips the verdict, which chain verification does not need. */
  static ParsedEntry withoutVerdict(ByteString content) {
    return new ParsedEntry(MinimalJsonParser.parse(content.utf8(), "verdict"));
  }

  MinimalJsonParser.Node event() {
    return root.field("what");
  }

  MinimalJsonParser.Node stamp() {
    return root.field("stamp");
  }

  String kind() {
    return event().text("kind");
  }

  /** Returns the expected column values derived from the content, by name. */
  Map<String, String> columns() {
    Map<String, String> columns = new HashMap<>();
    String happened = stamp().text("happened");
    boolean dayOnly = happened.indexOf('T') < 0;
    columns.put("kind", kind());
    columns.put("person", stamp().field("by").text("person"));
    columns.put("recorded", stamp().text("recorded"));
    columns.put("framework", stamp().text("framework"));
    columns.put("calendar", stamp().text("calendar"));
    columns.put("happened_from", dayOnly ? startOfDay(happened) : happened);
    columns.put("happened_day", dayOnly ? happened : "");
    return columns;
  }

  /**
   * Returns whether a column matches its expected value. Timestamps are compared as instants, since
   * their format may vary.
   */
  static boolean columnMatches(String actual, String expected) {
    return actual.equals(expected)
        || (expected.indexOf('T') > 0
            && actual.indexOf('T') > 0
            && Instant.parse(actual).equals(Instant.parse(expected)));
  }

  private static String startOfDay(String day) {
    return LocalDate.parse(day).atTime(LocalTime.MIN).atZone(LONDON).toInstant().toString();
  }

  /** Returns the salted hashes of its personal values, by value id. */
  Map<String, String> commitments() {
    Map<String, String> commitments = new LinkedHashMap<>();
    event()
        .visit(
            node -> {
              if (node.text("is").equals("personal")) {
                commitments.put(node.text("id"), node.text("commitment"));
              }
            });
    return commitments;
  }

  /** Returns the ids of the values that it records as erased. */
  List<String> erased() {
    List<String> erased = new ArrayList<>();
    if (kind().equals(ERASED)) {
      event().field("erased").items().forEach(node -> erased.add(node.text("value")));
    }
    return erased;
  }

  /** Returns the case reference, if the entry opens a case. */
  Optional<String> reference() {
    return kind().equals(OPENED) ? event().field("reference").scalar() : Optional.empty();
  }

  /** Returns its snapshot of a meeting, if it has one. */
  Optional<MinimalJsonParser.Node> sitting() {
    MinimalJsonParser.Node sitting = event().field("sitting");
    return sitting.fields().isEmpty() ? Optional.empty() : Optional.of(sitting);
  }
}
