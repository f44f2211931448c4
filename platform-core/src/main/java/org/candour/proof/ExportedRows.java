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
    Map<String, List<Line>> journals,
    List<AuditValueRow> values,
    Map<String, VerificationKey> keys) {

  /**
   * An exported entry.
   *
   * @param path its Merkle inclusion path to its journal's root, if the export has one
   */
  record Line(AuditEntryRow row, Optional<List<ByteString>> path) {}

  static ExportedRows none() {
    return new ExportedRows(Map.of(), List.of(), Map.of());
  }

  static ExportedRows of(ExportArchive export) {
    Map<String, List<Line>> journals = new TreeMap<>();
    for (MinimalJsonParser.Node line : lines(export, ExportArchive.JOURNAL)) {
      Line entry = entry(line);
      journals.computeIfAbsent(entry.row().subject(), s -> new ArrayList<>()).add(entry);
    }
    List<AuditValueRow> values =
        lines(export, ExportArchive.VALUES).stream().map(ExportedRows::value).toList();
    Map<String, VerificationKey> keys = new LinkedHashMap<>();
    VerificationKey.parse(export.requiredFile(ExportArchive.KEYS).utf8())
        .forEach(k -> keys.put(k.id(), k));
    return new ExportedRows(journals, values, keys);
  }

  static List<MinimalJsonParser.Node> lines(ExportArchive export, String name) {
    return export.requiredFile(name).utf8().lines().map(MinimalJsonParser::parse).toList();
  }

  private static Line entry(MinimalJsonParser.Node line) {
    AuditEntryRow row =
        new AuditEntryRow(
            line.text("subject"),
            Long.parseLong(line.text("place")),
            Integer.parseInt(line.text("format")),
            ByteString.hex(line.text("previous")),
            ByteString.hex(line.text("hash")),
            bytes(line, "content"),
            Map.of());
    return new Line(
        row, line.fields().containsKey("path") ? Optional.of(path(line)) : Optional.empty());
  }

  /** Parses a Merkle inclusion path: the sibling hashes from a leaf to the root. */
  static List<ByteString> path(MinimalJsonParser.Node line) {
    return line.field("path").items().stream()
        .map(hash -> ByteString.hex(hash.scalar().orElse("")))
        .toList();
  }

  private static AuditValueRow value(MinimalJsonParser.Node line) {
    String erased = line.text("erased");
    return new AuditValueRow(
        line.text("subject"),
        Long.parseLong(line.text("place")),
        line.text("id"),
        bytes(line, "salt"),
        bytes(line, "content"),
        erased.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(erased)),
        line.text("withheld").equals("true"));
  }

  private static Optional<ByteString> bytes(MinimalJsonParser.Node line, String name) {
    return line.field(name).scalar().map(w -> ByteString.of(Base64.getDecoder().decode(w)));
  }
}
