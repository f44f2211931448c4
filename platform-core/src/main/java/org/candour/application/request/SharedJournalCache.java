package org.candour.application.request;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.journal.JournalReader;
import org.candour.application.store.JournalRepository;
import org.candour.application.store.StoredEntry;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;

/**
 * An LRU cache of the journals of partnerships and bodies.
 *
 * <p>Like {@link CaseJournalCache}, it holds commitments and no personal values. Each use reads the
 * last cached entry again and compares its hash, which detects a rollback or a restore.
 */
final class SharedJournalCache {
  private final RecentJournals kept;

  SharedJournalCache() {
    kept = new RecentJournals();
  }

  SharedJournalCache(int maxEntries) {
    kept = new RecentJournals(maxEntries);
  }

  /** Returns a journal as this transaction sees it, without personal values. */
  PartnershipData.Journal load(
      PartnershipId partnership, JournalSubject subject, String id, JournalRepository journals) {
    List<String> key = List.of(partnership.value(), id);
    Optional<PartnershipData.Journal> known = kept.get(key);
    if (known.isPresent()) {
      List<StoredEntry> fromLast =
          journals.after(partnership, id, known.get().entries().size() - 1L);
      if (!fromLast.isEmpty() && fromLast.get(0).hash().equals(known.get().head())) {
        return extend(key, subject, known.get(), fromLast.subList(1, fromLast.size()));
      }
    }
    return extend(key, subject, PartnershipData.Journal.empty(), journals.of(partnership, id));
  }

  private PartnershipData.Journal extend(
      List<String> key,
      JournalSubject subject,
      PartnershipData.Journal known,
      List<StoredEntry> more) {
    if (more.isEmpty()) {
      return known;
    }
    List<JournalEntry> all = new ArrayList<>(known.entries());
    all.addAll(JournalReader.withCommitments(subject, more));
    PartnershipData.Journal journal =
        new PartnershipData.Journal(List.copyOf(all), more.get(more.size() - 1).hash());
    kept.put(key, journal);
    return journal;
  }
}
