package org.candour.casework.request;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.journal.JournalReader;
import org.candour.casework.journal.JournalWriter;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredEntry;
import org.candour.journal.Entry;
import org.candour.journal.Subject;
import org.candour.tenancy.PartnershipId;

/**
 * An LRU cache of case journals. Entries are immutable, so a journal cached up to a chain hash
 * stays valid and only newer entries need to be read.
 *
 * <p>It holds commitments only. Personal values are reloaded each time, so none stays in memory
 * after an erasure on any node.
 */
final class RecentJournals {
  private static final int MOST = 1_000;

  private final Map<List<String>, PartnershipData.Journal> kept =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(
            Map.Entry<List<String>, PartnershipData.Journal> eldest) {
          return size() > MOST;
        }
      };

  /** Returns a case's journal, without personal values, at least as recent as the given row. */
  PartnershipData.Journal sealed(PartnershipId p, CaseRow row, Store.Journals journals) {
    List<String> key = List.of(p.value(), row.id());
    Optional<PartnershipData.Journal> before = kept(key);
    if (before.isPresent() && JournalWriter.tag(before.get().head()).equals(row.tag())) {
      return before.get();
    }
    PartnershipData.Journal read =
        before
            .flatMap(known -> grown(p, row.id(), known, journals))
            .orElseGet(
                () -> with(PartnershipData.Journal.begun(), row.id(), journals.of(p, row.id())));
    keep(key, read);
    return read;
  }

  /**
   * Adds newly appended entries, saving the next reader a query. If the transaction rolls back, no
   * case row will match their hash and the journal is reloaded.
   */
  void appended(PartnershipId p, String caseId, List<StoredEntry> more) {
    List<String> key = List.of(p.value(), caseId);
    kept(key)
        .filter(known -> known.head().equals(more.get(0).previous()))
        .ifPresent(known -> keep(key, with(known, caseId, more)));
  }

  /**
   * Extends a cached journal. Empty if the stored journal does not continue it, for example after a
   * rollback.
   */
  private static Optional<PartnershipData.Journal> grown(
      PartnershipId p, String caseId, PartnershipData.Journal known, Store.Journals journals) {
    List<StoredEntry> more = journals.after(p, caseId, known.entries().size());
    return more.isEmpty() || !more.get(0).previous().equals(known.head())
        ? Optional.empty()
        : Optional.of(with(known, caseId, more));
  }

  private static PartnershipData.Journal with(
      PartnershipData.Journal known, String caseId, List<StoredEntry> more) {
    if (more.isEmpty()) {
      return known;
    }
    List<Entry> all = new ArrayList<>(known.entries());
    all.addAll(JournalReader.sealed(Subject.ofCase(caseId), more));
    return new PartnershipData.Journal(List.copyOf(all), more.get(more.size() - 1).hash());
  }

  private synchronized Optional<PartnershipData.Journal> kept(List<String> key) {
    return Optional.ofNullable(kept.get(key));
  }

  private synchronized void keep(List<String> key, PartnershipData.Journal sealed) {
    kept.put(key, sealed);
  }
}
