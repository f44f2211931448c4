package org.candour.casework.store;

import java.time.Instant;
import java.util.Optional;
import org.candour.proof.Octets;

/**
 * A personal value that a journal entry commits to. Erasure removes its salt and content together.
 */
public record StoredValue(
    String id,
    String subject,
    long place,
    Optional<Octets> salt,
    Optional<Octets> content,
    Optional<Instant> erasedAt) {

  public static StoredValue of(String id, String subject, long place, Octets salt, Octets content) {
    return new StoredValue(
        id, subject, place, Optional.of(salt), Optional.of(content), Optional.empty());
  }
}
