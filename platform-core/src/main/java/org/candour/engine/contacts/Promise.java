package org.candour.engine.contacts;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.engine.validation.KnownEntry;

/**
 * Something promised to a member of the family.
 *
 * @param sequence the sequence number of the entry that made it
 * @param closed the entry that says how it ended
 */
public record Promise(
    String id,
    long sequence,
    String member,
    LocalDate by,
    Value text,
    Optional<KnownEntry> closed) {

  public boolean isOpen() {
    return closed.isEmpty();
  }

  /** Returns what was done about it. */
  public Optional<Value> outcome() {
    return closed.map(entry -> entry.event().answers().get(ContactFields.NOTE));
  }
}
