package org.candour.proof;

import java.util.Map;
import java.util.Optional;

/**
 * A journal entry as read from the database or an export, for verification.
 *
 * @param content the stored bytes; empty if withheld from an export
 * @param columns the columns stored alongside the bytes, by name; empty if there are none
 */
public record AuditEntryRow(
    String subject,
    long sequence,
    int format,
    ByteString previous,
    ByteString hash,
    Optional<ByteString> content,
    Map<String, String> columns) {
  public AuditEntryRow {
    columns = Map.copyOf(columns);
  }

  /** Returns whether its hash is correct, assuming it was written at this sequence number. */
  boolean hashMatches(String partnership, long at) {
    return content
        .map(c -> Sha256.entry(previous, partnership, subject, at, format, c).equals(hash))
        .orElse(true);
  }
}
