package org.candour.casework.journal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.casework.store.StoredEntry;
import org.candour.casework.store.StoredValue;
import org.candour.criteria.Value;
import org.candour.journal.Chain;
import org.candour.journal.Entry;
import org.candour.journal.EntryContent;
import org.candour.journal.Happening;
import org.candour.journal.Subject;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/** Deserialises stored entries and restores the personal values that have not been erased. */
public final class JournalReader {
  private JournalReader() {}

  public static List<Entry> read(
      Subject subject, List<StoredEntry> stored, List<StoredValue> values) {
    return opened(sealed(subject, stored), values);
  }

  /** Deserialises entries with only the commitments to their personal values. */
  public static List<Entry> sealed(Subject subject, List<StoredEntry> stored) {
    return stored.stream().map(s -> sealed(subject, s)).toList();
  }

  private static Entry sealed(Subject subject, StoredEntry stored) {
    EntryContent content = JournalFormat.read(stored.content().array(), stored.format());
    return new Entry(subject, stored.place(), content.stamp(), content.what(), content.verdict());
  }

  /** Fills in the personal values that have not been erased. */
  public static List<Entry> opened(List<Entry> sealed, List<StoredValue> values) {
    Map<String, Value> open = new HashMap<>();
    for (StoredValue value : values) {
      open.put(
          value.id(),
          value
              .content()
              .map(c -> JournalFormat.readValue(c.array()))
              .orElseGet(Value.Erased::new));
    }
    return sealed.stream().map(entry -> entry.saying(opened(entry.what(), open))).toList();
  }

  private static Happening opened(Happening what, Map<String, Value> open) {
    if (what.answers().isEmpty()) {
      return what;
    }
    Map<String, Value> answers = new HashMap<>();
    what.answers().forEach((id, value) -> answers.put(id, opened(value, open)));
    return what.answering(answers);
  }

  private static Value opened(Value value, Map<String, Value> open) {
    return value instanceof Value.Personal personal
        ? new Value.Personal(
            personal.id(),
            personal.commitment(),
            open.getOrDefault(personal.id(), new Value.Erased()))
        : value;
  }

  /**
   * Verifies the hash chain: each stored hash must follow from its entry's bytes and the previous
   * hash.
   */
  public static boolean holds(PartnershipId partnership, List<StoredEntry> stored) {
    byte[] previous = Chain.start();
    long place = 1;
    for (StoredEntry entry : stored) {
      byte[] hash = hash(partnership, entry, previous);
      if (entry.place() != place
          || !entry.previous().equals(Octets.of(previous))
          || !entry.hash().equals(Octets.of(hash))) {
        return false;
      }
      previous = hash;
      place++;
    }
    return true;
  }

  private static byte[] hash(PartnershipId partnership, StoredEntry entry, byte[] previous) {
    return Chain.next(
        previous,
        partnership.value(),
        entry.subject(),
        entry.place(),
        entry.format(),
        entry.content().array());
  }
}
