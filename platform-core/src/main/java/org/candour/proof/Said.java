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
record Said(Json.Node whole) {
  private static final ZoneId CIVIL = ZoneId.of("Europe/London");

  /** The kind of the entry that erases personal values. */
  static final String ERASED = "values-erased";

  /** The kind of the entry that opens a case. */
  static final String OPENED = "case-opened";

  static Said of(Octets content) {
    return new Said(Json.parse(content.utf8()));
  }

  /** Parses an entry but skips the verdict, which chain verification does not need. */
  static Said brief(Octets content) {
    return new Said(Json.parse(content.utf8(), "verdict"));
  }

  Json.Node what() {
    return whole.field("what");
  }

  Json.Node stamp() {
    return whole.field("stamp");
  }

  String kind() {
    return what().word("kind");
  }

  /** Returns the expected column values derived from the content, by name. */
  Map<String, String> columns() {
    Map<String, String> columns = new HashMap<>();
    String happened = stamp().word("happened");
    boolean dayOnly = happened.indexOf('T') < 0;
    columns.put("kind", kind());
    columns.put("person", stamp().field("by").word("person"));
    columns.put("recorded", stamp().word("recorded"));
    columns.put("framework", stamp().word("framework"));
    columns.put("calendar", stamp().word("calendar"));
    columns.put("happened_from", dayOnly ? dayBegins(happened) : happened);
    columns.put("happened_day", dayOnly ? happened : "");
    return columns;
  }

  /**
   * Returns whether a column matches its expected value. Timestamps are compared as instants, since
   * their format may vary.
   */
  static boolean same(String stands, String should) {
    return stands.equals(should)
        || (should.indexOf('T') > 0
            && stands.indexOf('T') > 0
            && Instant.parse(stands).equals(Instant.parse(should)));
  }

  private static String dayBegins(String day) {
    return LocalDate.parse(day).atTime(LocalTime.MIN).atZone(CIVIL).toInstant().toString();
  }

  /** Returns the salted hashes of its personal values, by value id. */
  Map<String, String> commitments() {
    Map<String, String> commitments = new LinkedHashMap<>();
    what()
        .each(
            node -> {
              if (node.word("is").equals("personal")) {
                commitments.put(node.word("id"), node.word("commitment"));
              }
            });
    return commitments;
  }

  /** Returns the ids of the values that it records as erased. */
  List<String> erased() {
    List<String> erased = new ArrayList<>();
    if (kind().equals(ERASED)) {
      what().field("erased").items().forEach(one -> erased.add(one.word("value")));
    }
    return erased;
  }

  /** Returns the case reference, if the entry opens a case. */
  Optional<String> reference() {
    return kind().equals(OPENED) ? what().field("reference").words() : Optional.empty();
  }

  /** Returns its snapshot of a meeting, if it has one. */
  Optional<Json.Node> sitting() {
    Json.Node sitting = what().field("sitting");
    return sitting.fields().isEmpty() ? Optional.empty() : Optional.of(sitting);
  }
}
