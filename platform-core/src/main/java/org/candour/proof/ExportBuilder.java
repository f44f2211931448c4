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
public record ExportBuilder(
    String partnership,
    String subject,
    String reference,
    Optional<Long> decision,
    Instant made,
    Map<String, ByteString> files) {

  /** Starts an empty export. */
  public static ExportBuilder start(
      String partnership, String subject, String reference, Optional<Long> decision, Instant made) {
    return new ExportBuilder(
        partnership, subject, reference, decision, made, new LinkedHashMap<>());
  }

  /** A leaf with its index and Merkle inclusion path. */
  public record LeafWithPath(MerkleLeaf leaf, int index, List<ByteString> path) {}

  /** An entry, with its inclusion path if its journal is only partly exported. */
  public record EntryWithPath(AuditEntryRow row, Optional<List<ByteString>> path) {}

  /** Adds the signed tree head, the leaves with their paths, and all known keys. */
  public ExportBuilder addSignedHead(
      SignedTreeHead head, List<LeafWithPath> leaves, List<VerificationKey> keys) {
    put(ExportArchive.HEAD, head.block());
    put(
        ExportArchive.LEAVES,
        leaves.stream()
            .map(l -> ExportArchive.line(l.leaf(), l.index(), l.path()))
            .collect(Collectors.joining()));
    put(ExportArchive.KEYS, keys.stream().map(VerificationKey::line).collect(Collectors.joining()));
    return this;
  }

  /** Adds the entries and their personal values. */
  public ExportBuilder addJournals(List<EntryWithPath> entries, List<AuditValueRow> values) {
    put(
        ExportArchive.JOURNAL,
        entries.stream()
            .map(e -> ExportArchive.line(e.row(), e.path()))
            .collect(Collectors.joining()));
    put(
        ExportArchive.VALUES,
        values.stream().map(ExportArchive::line).collect(Collectors.joining()));
    return this;
  }

  /** Adds a published framework or calendar. */
  public ExportBuilder addText(MerkleLeaf.Kind kind, int version, ByteString text) {
    String folder =
        kind == MerkleLeaf.Kind.FRAMEWORK ? ExportArchive.FRAMEWORKS : ExportArchive.CALENDARS;
    files.put(folder + version, text);
    return this;
  }

  /** Adds a text file. */
  public ExportBuilder put(String name, String text) {
    files.put(name, ByteString.of(text.getBytes(StandardCharsets.UTF_8)));
    return this;
  }

  /** Builds the signed zip. */
  public byte[] zip(SigningKey key) {
    put(
        ExportArchive.ABOUT,
        "{\"format\":"
            + ExportArchive.FORMAT
            + ",\"kind\":\""
            + (decision.isPresent() ? "decision" : "case")
            + "\",\"partnership\":\""
            + partnership
            + "\",\"subject\":\""
            + subject
            + "\",\"reference\":\""
            + reference
            + "\""
            + decision.map(sequence -> ",\"decision\":" + sequence).orElse("")
            + ",\"made\":\""
            + made
            + "\"}\n");
    return ExportArchive.zip(files, key);
  }
}
