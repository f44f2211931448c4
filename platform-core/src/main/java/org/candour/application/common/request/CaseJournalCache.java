package org.candour.application.common.request;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.journal.JournalReader;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.JournalRepository;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * A cache of case journals. Entries are immutable, so a journal cached up to a chain hash stays
 * valid and only newer entries need to be read.
 *
 * <p>The journals hold commitments only, so they need not expire. Cases with their personal values
 * are in the {@link AssessmentCache}.
 */
final class CaseJournalCache {
  private static final int MIN_MEGABYTES = 36;

  private final BoundedCache<PartnershipData.StoredJournal> kept =
      SharedJournalCache.storage(BoundedCache.shareOfHeap(MIN_MEGABYTES));
  private final SharedJournalCache byLastEntry = new SharedJournalCache(kept);

  /** Returns a case's journal, without personal values, at least as recent as the given row. */
  PartnershipData.StoredJournal load(
      PartnershipId partnership, CaseRow row, JournalRepository journals) {
    return current(partnership, row).orElseGet(() -> load(partnership, row.id(), journals));
  }

  /** Returns a case's journal when no row is at hand, which always takes a query. */
  PartnershipData.StoredJournal load(
      PartnershipId partnership, String caseId, JournalRepository journals) {
    return byLastEntry.load(partnership, JournalSubject.ofCase(caseId), caseId, journals);
  }

  /** Returns a case's entries without personal values, and does not keep them. */
  List<JournalEntry> peek(PartnershipId partnership, CaseRow row, JournalRepository journals) {
    return current(partnership, row)
        .<List<JournalEntry>>map(PartnershipData.StoredJournal::entries)
        .orElseGet(
            () ->
                JournalReader.withCommitments(
                    JournalSubject.ofCase(row.id()), journals.of(partnership, row.id())));
  }

  private Optional<PartnershipData.StoredJournal> current(PartnershipId partnership, CaseRow row) {
    return kept.get(new JournalKey(partnership, row.id()))
        .filter(known -> JournalWriter.tag(known.head()).equals(row.tag()));
  }

  /** Adds a new case. If the transaction rolls back, its id is never asked for. */
  void opened(JournalKey key, PartnershipData.StoredJournal sealed) {
    kept.put(key, sealed);
  }

  /**
   * Adds newly appended entries, saving the next reader a query. If the transaction rolls back, no
   * case row will match their hash and the journal is reloaded.
   */
  void appended(JournalKey key, ByteString previous, List<JournalEntry> sealed, ByteString head) {
    kept.get(key)
        .filter(known -> known.head().equals(previous))
        .ifPresent(known -> kept.put(key, known.plus(sealed, head)));
  }
}
