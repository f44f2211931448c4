package org.candour.application.common.journal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryContent;
import org.candour.domain.journal.HashChain;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Deserialises stored entries and restores the personal values that have not been erased. */
public final class JournalReader {
  private JournalReader() {}

  public static List<JournalEntry> read(
      JournalSubject subject, List<StoredEntry> stored, List<StoredValue> values) {
    return withPersonalValues(withCommitments(subject, stored), values);
  }

  /** Deserialises entries with only the commitments to their personal values. */
  public static List<JournalEntry> withCommitments(
      JournalSubject subject, List<StoredEntry> stored) {
    return stored.stream().map(s -> withCommitments(subject, s)).toList();
  }

  private static JournalEntry withCommitments(JournalSubject subject, StoredEntry stored) {
    EntryContent content = JournalFormat.read(stored.content().array(), stored.format());
    return new JournalEntry(
        subject, stored.sequence(), content.stamp(), content.what(), content.verdict());
  }

  /** Fills in the personal values that have not been erased. */
  public static List<JournalEntry> withPersonalValues(
      List<JournalEntry> sealed, List<StoredValue> values) {
    Map<String, ByteString> open = new HashMap<>();
    for (StoredValue value : values) {
      value.content().ifPresent(content -> open.put(value.id(), content));
    }
    List<JournalEntry> entries = new ArrayList<>(sealed.size());
    for (JournalEntry stored : sealed) {
      JournalEntry entry = withPersonalValues(stored, open);
      if (entry.event() instanceof CorrectionEvent.Corrected redaction && entry.isRedaction()) {
        entries.replaceAll(
            earlier -> givesAnswer(earlier, redaction) ? redacted(earlier, redaction) : earlier);
      }
      entries.add(entry);
    }
    return List.copyOf(entries);
  }

  private static boolean givesAnswer(JournalEntry entry, CorrectionEvent.Corrected redaction) {
    return entry.sequence() == redaction.sequence()
        || (entry.event() instanceof CorrectionEvent.Corrected correction
            && correction.sequence() == redaction.sequence()
            && correction.field().equals(redaction.field()));
  }

  /**
   * What is left of a redacted text takes the place of the erased original and of its erased
   * corrections, so that a view of an earlier time has it too.
   */
  private static JournalEntry redacted(JournalEntry entry, CorrectionEvent.Corrected redaction) {
    Value left = redaction.answers().getOrDefault(redaction.field(), new Value.Erased()).open();
    Map<String, Value> answers = new HashMap<>(entry.event().answers());
    answers.computeIfPresent(
        redaction.field(),
        (field, value) ->
            value.open() instanceof Value.Erased && !(left instanceof Value.Erased) ? left : value);
    return entry.withEvent(entry.event().withAnswers(answers));
  }

  private static JournalEntry withPersonalValues(JournalEntry entry, Map<String, ByteString> open) {
    Map<String, Value> sealed = entry.event().answers();
    if (sealed.isEmpty() || sealed.values().stream().noneMatch(Value.Personal.class::isInstance)) {
      return entry;
    }
    Map<String, Value> answers = new HashMap<>();
    sealed.forEach((id, value) -> answers.put(id, withPersonalValues(value, open)));
    return entry.withEvent(entry.event().withAnswers(answers).asRead());
  }

  private static Value withPersonalValues(Value value, Map<String, ByteString> open) {
    if (!(value instanceof Value.Personal personal)) {
      return value;
    }
    ByteString content = open.get(personal.id());
    return new Value.Personal(
        personal.id(),
        personal.commitment(),
        content == null ? new Value.Erased() : JournalFormat.readValue(content.array()));
  }

  /**
   * Verifies the hash chain: each stored hash must follow from its entry's bytes and the previous
   * hash.
   */
  public static boolean isIntact(PartnershipId partnership, List<StoredEntry> stored) {
    byte[] previous = HashChain.start();
    long sequence = 1;
    for (StoredEntry entry : stored) {
      byte[] hash = hash(partnership, entry, previous);
      if (entry.sequence() != sequence
          || !entry.previous().equals(ByteString.of(previous))
          || !entry.hash().equals(ByteString.of(hash))) {
        return false;
      }
      previous = hash;
      sequence++;
    }
    return true;
  }

  private static byte[] hash(PartnershipId partnership, StoredEntry entry, byte[] previous) {
    return HashChain.next(
        previous,
        partnership.value(),
        entry.subject(),
        entry.sequence(),
        entry.format(),
        entry.content().array());
  }
}
