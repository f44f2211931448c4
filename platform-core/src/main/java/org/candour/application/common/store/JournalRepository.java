package org.candour.application.common.store;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.domain.tenancy.PartnershipId;

/** Stores the append-only journals, one for each subject. The caller computes the hash chain. */
public interface JournalRepository {
  /**
   * Returns a subject's entries in sequence order, or none if the partnership has no such subject.
   */
  List<StoredEntry> of(PartnershipId partnership, String subject);

  /**
   * Like {@link #of}, but without a second query if this transaction has just read the same
   * journal. It may therefore lack what another transaction has appended since.
   */
  List<StoredEntry> asLastRead(PartnershipId partnership, String subject);

  /** Returns the entries after a sequence number. */
  List<StoredEntry> after(PartnershipId partnership, String subject, long sequence);

  /**
   * Returns up to {@code maximum} entries, newest first, skipping the {@code offset} most recent.
   */
  List<StoredEntry> newest(PartnershipId partnership, String subject, int maximum, long offset);

  /** Returns the entries of several subjects, ordered by subject and sequence number. */
  List<StoredEntry> ofAll(PartnershipId partnership, Collection<String> subjects);

  /**
   * Appends an entry with the personal values it commits to. The framework and calendar versions it
   * names must already be stored. Sequence number 1 starts the subject's journal.
   *
   * @throws WriteConflictException if the sequence number is already in use
   */
  default void append(PartnershipId partnership, StoredEntry entry, List<StoredValue> values) {
    append(partnership, List.of(entry), values);
  }

  /** Appends several entries to one journal, in order, with all their personal values. */
  void append(PartnershipId partnership, List<StoredEntry> entries, List<StoredValue> values);

  /**
   * Registers a subject if it is new, so that deadline rows can refer to it before its first entry.
   *
   * @param kind the kind of subject, as in its entries
   */
  void begin(PartnershipId partnership, String subject, String kind);

  /**
   * Returns the personal values that a subject's entries commit to, in sequence order, including
   * erased ones.
   */
  List<StoredValue> values(PartnershipId partnership, String subject);

  /** Returns the personal values of several subjects. */
  List<StoredValue> valuesOfAll(PartnershipId partnership, Collection<String> subjects);

  /** Returns some entries of several cases, in order, given their sequence numbers by case id. */
  List<StoredEntry> casesAt(PartnershipId partnership, Map<String, Set<Long>> sequences);

  /** Returns the personal values that were stored with those entries. */
  List<StoredValue> valuesAt(PartnershipId partnership, Map<String, Set<Long>> sequences);

  /** The bytes of personal values of each of these subjects that has any. */
  Map<String, Long> valueSizes(PartnershipId partnership, Collection<String> subjects);

  /**
   * Permanently deletes a value and its salt. The entry and its commitment remain, so the chain
   * still verifies. Returns true if there was anything to erase.
   */
  boolean erase(PartnershipId partnership, String subject, String value, Instant at);

  /**
   * Deletes the copies that any erasure in this journal invalidates: stored replies, saved forms
   * and generated pack files. Returns the number of rows deleted.
   */
  int eraseCopies(PartnershipId partnership, String subject);

  /**
   * Returns the entries of these kinds, by journal and in order.
   *
   * @param subjects the journals to search; empty for all
   */
  List<StoredEntry> ofKinds(
      PartnershipId partnership, Collection<String> subjects, Set<String> kinds);
}
