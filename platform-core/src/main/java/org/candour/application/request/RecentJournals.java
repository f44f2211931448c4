package org.candour.application.request;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The most recently used journals, up to a total number of entries. Thread-safe. */
final class RecentJournals {
  private static final long SMALL_HEAP = 512L << 20;
  private static final int MIN_ENTRIES = 30_000;

  /** An entry takes about 1.2 kB, so each cache uses at most an eighth of the rest of the heap. */
  private static final long HEAP_PER_ENTRY = 10_000;

  private final Map<List<String>, PartnershipData.Journal> kept =
      new LinkedHashMap<>(16, 0.75f, true);
  private final long maxEntries;
  private long entries;

  /** Creates a cache that is sized for this JVM's heap. */
  RecentJournals() {
    this(MIN_ENTRIES + Math.max(0, Runtime.getRuntime().maxMemory() - SMALL_HEAP) / HEAP_PER_ENTRY);
  }

  RecentJournals(long maxEntries) {
    this.maxEntries = maxEntries;
  }

  synchronized Optional<PartnershipData.Journal> get(List<String> key) {
    return Optional.ofNullable(kept.get(key));
  }

  /**
   * Keeps a journal only if that evicts no other. Journals that replace each other live long enough
   * to fill the old generation, and collecting it pauses the whole node.
   */
  synchronized void putIfRoom(List<String> key, PartnershipData.Journal journal) {
    if (kept.containsKey(key) || entries + journal.entries().size() <= maxEntries) {
      put(key, journal);
    }
  }

  synchronized void put(List<String> key, PartnershipData.Journal journal) {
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
