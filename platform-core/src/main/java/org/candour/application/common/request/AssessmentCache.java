package org.candour.application.common.request;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import com.github.benmanes.caffeine.cache.stats.CacheStats;
import com.github.benmanes.caffeine.cache.stats.ConcurrentStatsCounter;
import com.github.benmanes.caffeine.cache.stats.StatsCounter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Keeps recently used cases with their assessments.
 *
 * <p>A case is reused only if every input, as the current transaction read it, is unchanged. Nodes
 * therefore exchange no messages, and what a rolled-back transaction left here matches no later
 * read.
 *
 * <p>The cases hold personal values. An erasure evicts them on its own node, and a timer removes
 * them on every node, even an idle one.
 */
public final class AssessmentCache {
  /** A minute less than the five that the manual promises, to allow for a slow request. */
  static final Duration LIFETIME = Duration.ofMinutes(4);

  /** For the cases that people are working on or being emailed about. Lists do not use it. */
  private static final int MIN_MEGABYTES = 24;

  private final StatsCounter counter = new ConcurrentStatsCounter();
  private final BoundedCache<AssessedCase> cases;

  /**
   * The cache's use since the node started.
   *
   * @param hits the assessments that were reused
   * @param misses the assessments that had to be made
   * @param evictions the cases removed for lack of room or by age
   */
  public record Statistics(long hits, long misses, long evictions, long usedBytes, long maxBytes) {}

  AssessmentCache() {
    this(BoundedCache.shareOfHeap(MIN_MEGABYTES), LIFETIME);
  }

  AssessmentCache(long maxBytes, Duration lifetime) {
    // Not a background job: those share a thread, which a database outage can block.
    cases =
        new BoundedCache<>(
            Caffeine.newBuilder()
                .expireAfterWrite(lifetime)
                .scheduler(Scheduler.systemScheduler())
                .recordStats(() -> counter),
            maxBytes,
            AssessedCase::estimatedBytes);
  }

  /** Returns the case with these inputs, building and keeping it if necessary. */
  AssessedCase get(JournalKey key, CaseInputs inputs, Supplier<List<JournalEntry>> entries) {

    Optional<AssessedCase> cached = cases.get(key).filter(known -> known.inputs().matches(inputs));
    if (cached.isPresent()) {
      return cached.get();
    }
    AssessedCase built =
        new AssessedCase(
            key.id(), inputs, entries.get(), counter, grown -> cases.reweigh(key, grown));
    cases.put(key, built);
    return built;
  }

  void evict(PartnershipId partnership) {
    cases.evict(partnership);
  }

  public Statistics statistics() {
    CacheStats counts = counter.snapshot();
    return new Statistics(
        counts.hitCount(),
        counts.missCount(),
        counts.evictionCount(),
        cases.usedBytes(),
        cases.maxBytes());
  }
}
