package org.candour.application.common.store;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.proof.ByteString;

/**
 * A personal value that a journal entry commits to. Erasure removes its salt and content together.
 */
public record StoredValue(
    String id,
    String subject,
    long sequence,
    Optional<ByteString> salt,
    Optional<ByteString> content,
    Optional<Instant> erasedAt) {

  public static StoredValue of(
      String id, String subject, long sequence, ByteString salt, ByteString content) {
    return new StoredValue(
        id, subject, sequence, Optional.of(salt), Optional.of(content), Optional.empty());
  }

  /** Returns the size of their content. */
  public static long bytesIn(List<StoredValue> values) {
    long bytes = 0;
    for (StoredValue value : values) {
      bytes += value.content().map(ByteString::length).orElse(0);
    }
    return bytes;
  }
}
