package org.candour.proof;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds an export, file by file.
 *
 * @param partnership the partnership id, as hashed
 * @param subject the case id
 * @param decision the sequence number of the decision it proves; empty for a whole case
 */
public record ExportFiles(
    String partnership,
    String subject,
    String reference,
    Optional<Long> decision,
    Instant made,
    Map<String, Octets> files) {

  /** Starts an empty export. */
  public static ExportFiles begun(
      String partnership, String subject, String reference, Optional<Long> decision, Instant made) {
    return new ExportFiles(partnership, subject, reference, decision, made, new LinkedHashMap<>());
  }

  /** A leaf with its index and Merkle inclusion path. */
  public record Placed(Leaf leaf, int index, List<Octets> path) {}

  /** An entry, with its inclusion path if its journal is only partly exported. */
  public record Shown(Row row, Optional<List<Octets>> path) {}

  /** Adds the signed tree head, the leaves with their paths, and all known keys. */
  public ExportFiles signed(SignedHead head, List<Placed> leaves, List<PublicKeyOf> keys) {
    put(Export.HEAD, head.block());
    put(
        Export.LEAVES,
        leaves.stream()
            .map(l -> Export.line(l.leaf(), l.index(), l.path()))
            .collect(Collectors.joining()));
    put(Export.KEYS, keys.stream().map(PublicKeyOf::line).collect(Collectors.joining()));
    return this;
  }

  /** Adds the entries and their personal values. */
  public ExportFiles journals(List<Shown> entries, List<ValueRow> values) {
    put(
        Export.JOURNAL,
        entries.stream().map(e -> Export.line(e.row(), e.path())).collect(Collectors.joining()));
    put(Export.VALUES, values.stream().map(Export::line).collect(Collectors.joining()));
    return this;
  }

  /** Adds a published framework or calendar. */
  public ExportFiles text(Leaf.Kind kind, int version, Octets text) {
    String folder = kind == Leaf.Kind.FRAMEWORK ? Export.FRAMEWORKS : Export.CALENDARS;
    files.put(folder + version, text);
    return this;
  }

  /** Adds a text file. */
  public ExportFiles put(String name, String text) {
    files.put(name, Octets.of(text.getBytes(StandardCharsets.UTF_8)));
    return this;
  }

  /** Builds the signed zip. */
  public byte[] zip(SigningKey key) {
    put(
        Export.ABOUT,
        "{\"format\":"
            + Export.FORMAT
            + ",\"kind\":\""
            + (decision.isPresent() ? "decision" : "case")
            + "\",\"partnership\":\""
            + partnership
            + "\",\"subject\":\""
            + subject
            + "\",\"reference\":\""
            + reference
            + "\""
            + decision.map(place -> ",\"decision\":" + place).orElse("")
            + ",\"made\":\""
            + made
            + "\"}\n");
    return Export.zip(files, key);
  }
}
