package org.candour.application.request;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.journal.JournalReader;
import org.candour.application.journal.JournalWriter;
import org.candour.application.store.CaseRow;
import org.candour.application.store.JournalRepository;
import org.candour.application.store.StoredEntry;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;

/**
 * An LRU cache of case journals. Entries are immutable, so a journal cached up to a chain hash
 * stays valid and only newer entries need to be read.
 *
 * <p>It holds commitments only. Personal values are reloaded each time, so none stays in memory
 * after an erasure on any node.
 */
final class CaseJournalCache {
  private final RecentJournals kept = new RecentJournals();

  /** Returns a case's journal, without personal values, at least as recent as the given row. */
  PartnershipData.Journal load(PartnershipId partnership, CaseRow row, JournalRepository journals) {
    List<String> key = List.of(partnership.value(), row.id());
    Optional<PartnershipData.Journal> before = kept.get(key);
    if (before.isPresent() && JournalWriter.tag(before.get().head()).equals(row.tag())) {
      return before.get();
    }
    PartnershipData.Journal read =
        before
            .flatMap(known -> extend(partnership, row.id(), known, journals))
            .orElseGet(
                () ->
                    with(
                        PartnershipData.Journal.empty(),
                        row.id(),
                        journals.of(partnership, row.id())));
    kept.put(key, read);
    return read;
  }

  /**
   * The same for several cases, by id, with one query for those that are not cached. A list does
   * not displace the cases that users have opened.
   */
  Map<String, PartnershipData.Journal> loadAll(
      PartnershipId partnership, List<CaseRow> rows, JournalRepository journals) {
    Map<String, PartnershipData.Journal> all = new HashMap<>();
    for (CaseRow row : rows) {
      kept.get(List.of(partnership.value(), row.id()))
          .filter(known -> JournalWriter.tag(known.head()).equals(row.tag()))
          .ifPresent(known -> all.put(row.id(), known));
    }
    List<String> missing =
        rows.stream().map(CaseRow::id).filter(id -> !all.containsKey(id)).toList();
    journals.ofAll(partnership, missing).stream()
        .collect(Collectors.groupingBy(StoredEntry::subject))
        .forEach(
            (id, entries) -> {
              PartnershipData.Journal read = with(PartnershipData.Journal.empty(), id, entries);
              kept.putIfRoom(List.of(partnership.value(), id), read);
              all.put(id, read);
            });
    return all;
  }

  /**
   * Adds newly appended entries, saving the next reader a query. If the transaction rolls back, no
   * case row will match their hash and the journal is reloaded.
   */
  void appended(PartnershipId partnership, String caseId, List<StoredEntry> more) {
    List<String> key = List.of(partnership.value(), caseId);
    kept.get(key)
        .filter(known -> known.head().equals(more.get(0).previous()))
        .ifPresent(known -> kept.put(key, with(known, caseId, more)));
  }

  /**
   * Extends a cached journal. Empty if the stored journal does not continue it, for example after a
   * rollback.
   */
  private static Optional<PartnershipData.Journal> extend(
      PartnershipId partnership,
      String caseId,
      PartnershipData.Journal known,
      JournalRepository journals) {
    List<StoredEntry> more = journals.after(partnership, caseId, known.entries().size());
    return more.isEmpty() || !more.get(0).previous().equals(known.head())
        ? Optional.empty()
        : Optional.of(with(known, caseId, more));
  }

  private static PartnershipData.Journal with(
      PartnershipData.Journal known, String caseId, List<StoredEntry> more) {
    if (more.isEmpty()) {
      return known;
    }
    List<JournalEntry> all = new ArrayList<>(known.entries());
    all.addAll(JournalReader.withCommitments(JournalSubject.ofCase(caseId), more));
    return new PartnershipData.Journal(List.copyOf(all), more.get(more.size() - 1).hash());
  }
}
