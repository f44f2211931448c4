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
 * The journals of cases that were read lately. An entry stays as it was written, so what was read
 * up to a hash of the chain is still so, and only newer entries are read.
 *
 * <p>They are kept sealed. Personal values are read again each time, so that none is left in memory
 * once it is erased, here or on another node.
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

  /** The sealed journal that a case had when this row was read, or a longer one. */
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
   * These were just appended, so that whoever comes next need not ask for them. If that is undone,
   * no row of the case ever has their hash, and the journal is read anew.
   */
  void appended(PartnershipId p, String caseId, List<StoredEntry> more) {
    List<String> key = List.of(p.value(), caseId);
    kept(key)
        .filter(known -> known.head().equals(more.get(0).previous()))
        .ifPresent(known -> keep(key, with(known, caseId, more)));
  }

  /** Empty where the journal did not grow from this one, as when its last entry was undone. */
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
