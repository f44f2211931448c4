package org.candour.proof;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rows parsed from an export.
 *
 * @param journals each journal's entries, by subject
 * @param keys the public keys, by id
 */
record ExportedRows(
    Map<String, List<Line>> journals, List<ValueRow> values, Map<String, PublicKeyOf> keys) {

  /**
   * An exported entry.
   *
   * @param path its Merkle inclusion path to its journal's root, if the export has one
   */
  record Line(Row row, Optional<List<Octets>> path) {}

  static ExportedRows none() {
    return new ExportedRows(Map.of(), List.of(), Map.of());
  }

  static ExportedRows of(Export export) {
    Map<String, List<Line>> journals = new TreeMap<>();
    for (Json.Node line : lines(export, Export.JOURNAL)) {
      Line entry = entry(line);
      journals.computeIfAbsent(entry.row().subject(), s -> new ArrayList<>()).add(entry);
    }
    List<ValueRow> values = lines(export, Export.VALUES).stream().map(ExportedRows::value).toList();
    Map<String, PublicKeyOf> keys = new LinkedHashMap<>();
    PublicKeyOf.parse(export.needed(Export.KEYS).utf8()).forEach(k -> keys.put(k.id(), k));
    return new ExportedRows(journals, values, keys);
  }

  static List<Json.Node> lines(Export export, String name) {
    return export.needed(name).utf8().lines().map(Json::parse).toList();
  }

  private static Line entry(Json.Node line) {
    Row row =
        new Row(
            line.word("subject"),
            Long.parseLong(line.word("place")),
            Integer.parseInt(line.word("format")),
            Octets.hex(line.word("previous")),
            Octets.hex(line.word("hash")),
            bytes(line, "content"),
            Map.of());
    return new Line(
        row, line.fields().containsKey("path") ? Optional.of(path(line)) : Optional.empty());
  }

  /** Parses a Merkle inclusion path: the sibling hashes from a leaf to the root. */
  static List<Octets> path(Json.Node line) {
    return line.field("path").items().stream()
        .map(hash -> Octets.hex(hash.words().orElse("")))
        .toList();
  }

  private static ValueRow value(Json.Node line) {
    String erased = line.word("erased");
    return new ValueRow(
        line.word("subject"),
        Long.parseLong(line.word("place")),
        line.word("id"),
        bytes(line, "salt"),
        bytes(line, "content"),
        erased.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(erased)),
        line.word("withheld").equals("true"));
  }

  private static Optional<Octets> bytes(Json.Node line, String name) {
    return line.field(name).words().map(w -> Octets.of(Base64.getDecoder().decode(w)));
  }
}
