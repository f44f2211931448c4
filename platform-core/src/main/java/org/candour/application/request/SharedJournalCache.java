package org.candour.application.request;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.journal.JournalReader;
import org.candour.application.store.JournalRepository;
import org.candour.application.store.StoredEntry;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;

/**
 * An LRU cache of the journals of partnerships and bodies. They grow for years, so it is bounded by
 * entries rather than by journals.
 *
 * <p>Like {@link CaseJournalCache}, it holds commitments and no personal values. Each use reads the
 * last cached entry again and compares its hash, which detects a rollback or a restore.
 */
final class SharedJournalCache {
  private static final int MAX_ENTRIES = 30_000;

  private final Map<List<String>, PartnershipData.Journal> kept =
      new LinkedHashMap<>(16, 0.75f, true);
  private final int maxEntries;
  private int entries;

  SharedJournalCache() {
    this(MAX_ENTRIES);
  }

  SharedJournalCache(int maxEntries) {
    this.maxEntries = maxEntries;
  }

  /** Returns a journal as this transaction sees it, without personal values. */
  PartnershipData.Journal load(
      PartnershipId partnership, JournalSubject subject, String id, JournalRepository journals) {
    List<String> key = List.of(partnership.value(), id);
    Optional<PartnershipData.Journal> known = cached(key);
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
    put(key, journal);
    return journal;
  }

  private synchronized Optional<PartnershipData.Journal> cached(List<String> key) {
    return Optional.ofNullable(kept.get(key));
  }

  private synchronized void put(List<String> key, PartnershipData.Journal journal) {
    PartnershipData.Journal before = kept.remove(key);
    entries -= before == null ? 0 : before.entries().size();
    if (journal.entries().size() > maxEntries) {
      return;
    }
    entries += journal.entries().size();
    Iterator<PartnershipData.Journal> eldest = kept.values().iterator();
    while (entries > maxEntries) {
      entries -= eldest.next().entries().size();
      eldest.remove();
    }
    kept.put(key, journal);
  }
}
