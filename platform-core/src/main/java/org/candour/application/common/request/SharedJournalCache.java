package org.candour.application.common.request;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.journal.JournalReader;
import org.candour.application.common.store.JournalRepository;
import org.candour.application.common.store.StoredEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;

/**
 * A cache of the journals that are read without a case row, such as those of partnerships and
 * bodies.
 *
 * <p>Like {@link CaseJournalCache}, it holds commitments and no personal values. Each use reads the
 * last cached entry again and compares its hash, which detects a rollback or a restore.
 */
final class SharedJournalCache {
  private static final int MIN_MEGABYTES = 36;

  private final BoundedCache<PartnershipData.StoredJournal> kept;

  SharedJournalCache() {
    this(storage(BoundedCache.shareOfHeap(MIN_MEGABYTES)));
  }

  SharedJournalCache(BoundedCache<PartnershipData.StoredJournal> kept) {
    this.kept = kept;
  }

  static BoundedCache<PartnershipData.StoredJournal> storage(long maxBytes) {
    return new BoundedCache<>(
        Caffeine.newBuilder(), maxBytes, journal -> CaseSize.ENTRY * journal.entries().size());
  }

  /** Returns a journal as this transaction sees it, without personal values. */
  PartnershipData.StoredJournal load(
      PartnershipId partnership, JournalSubject subject, String id, JournalRepository journals) {
    JournalKey key = new JournalKey(partnership, id);
    Optional<PartnershipData.StoredJournal> known = kept.get(key);
    if (known.isPresent()) {
      List<StoredEntry> fromLast =
          journals.after(partnership, id, known.get().entries().size() - 1L);
      if (!fromLast.isEmpty() && fromLast.get(0).hash().equals(known.get().head())) {
        return extend(key, subject, known.get(), fromLast.subList(1, fromLast.size()));
      }
    }
    return extend(
        key, subject, PartnershipData.StoredJournal.empty(), journals.of(partnership, id));
  }

  /** Adds entries to a journal, and keeps the result. */
  PartnershipData.StoredJournal extend(
      JournalKey key,
      JournalSubject subject,
      PartnershipData.StoredJournal known,
      List<StoredEntry> more) {
    if (more.isEmpty()) {
      return known;
    }
    PartnershipData.StoredJournal journal =
        known.plus(JournalReader.withCommitments(subject, more), more.get(more.size() - 1).hash());
    kept.put(key, journal);
    return journal;
  }
}
